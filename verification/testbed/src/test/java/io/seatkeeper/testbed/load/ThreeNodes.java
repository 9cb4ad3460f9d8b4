package io.seatkeeper.testbed.load;

import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.ReplicaRole;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.cluster.PeerStatus;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.http.SeatkeeperServer;
import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Three real nodes in this process. Leaders change when the operator says so, not under load. */
final class ThreeNodes implements AutoCloseable {
  private static final int NODES = 3;

  private final List<SeatkeeperServer> servers = new ArrayList<>();
  private final List<NodeConfig> configs = new ArrayList<>();

  private ThreeNodes() {}

  static ThreeNodes start(Path directory, int shards) throws IOException {
    List<String> addresses = new ArrayList<>();
    for (int node = 0; node < NODES; node++) {
      addresses.add("127.0.0.1:" + FreePort.any());
    }
    ThreeNodes cluster = new ThreeNodes();
    try {
      for (int node = 0; node < NODES; node++) {
        String name = "n" + (node + 1);
        ClusterConfig member = ClusterConfig.of(name, addresses.get(node), addresses);
        cluster.add(TestServer.stableMember(directory.resolve(name), member), shards);
      }
      cluster.awaitVoters();
      return cluster;
    } catch (IOException | RuntimeException | Error e) {
      cluster.close();
      throw e;
    }
  }

  private void add(NodeConfig config, int shards) throws IOException {
    try (ClusterSetup setup = new ClusterSetup(config)) {
      if (servers.isEmpty()) {
        setup.init(shards);
      } else {
        setup.join();
      }
    }
    configs.add(config);
    servers.add(
        SeatkeeperServer.start(
            ServerConfig.in(config.dataDirectory(), (stop, _) -> System.err.println(stop.line()))
                .withNode(config)
                .onPort(0)));
  }

  private void awaitVoters() {
    try (ClusterSetup operator = operator()) {
      Until.holds(
          "every node votes in every log",
          () -> {
            List<PeerStatus> nodes = operator.hellos();
            return nodes.size() == NODES
                && nodes.stream()
                    .flatMap(node -> node.groups().stream())
                    .allMatch(log ->
                        Set.of(ReplicaRole.LEADER, ReplicaRole.FOLLOWER).contains(log.role()));
          });
    }
  }

  ClusterSetup operator() {
    return new ClusterSetup(configs.getFirst());
  }

  List<URI> urls() {
    return servers.stream().map(server -> URI.create("http://localhost:" + server.port())).toList();
  }

  String secretKey() {
    return Objects.requireNonNull(servers.getFirst().freshKeys()).secretKey();
  }

  /** Creates an event, and waits until every node has it. */
  void putOnSale(String event, byte[] drawing) throws OnSaleException, InterruptedException {
    try (EventSetup setup = new EventSetup(urls(), secretKey())) {
      setup.importDrawing(event, drawing);
      setup.createEvent(event, event, event);
      setup.awaitEverywhere(event);
    }
  }

  /** Closes all at once, so that none waits for the others to take its leaderships over. */
  @Override
  public void close() {
    servers.stream()
        .map(server -> CompletableFuture.runAsync(server::close, Thread::startVirtualThread))
        .toList()
        .forEach(CompletableFuture::join);
  }
}
