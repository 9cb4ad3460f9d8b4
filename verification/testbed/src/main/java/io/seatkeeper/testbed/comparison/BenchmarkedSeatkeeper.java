package io.seatkeeper.testbed.comparison;

import io.seatkeeper.server.cli.NodeProcess;
import io.seatkeeper.server.cli.NodeReadiness;
import io.seatkeeper.server.cli.ProgramClasspath;
import io.seatkeeper.testbed.cluster.ClusterProcessFactory;
import io.seatkeeper.testbed.cluster.LocalCluster;
import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import io.seatkeeper.testbed.harness.NodeLauncher;
import io.seatkeeper.testbed.load.EventSetup;
import io.seatkeeper.testbed.load.OnSaleException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.util.ArrayList;
import java.util.List;

/**
 * Seatkeeper nodes as {@code serve} starts them: with both JIT compilers, regardless of the number
 * of nodes.
 *
 * @param askLeader whether clients send requests only to the leader
 */
record BenchmarkedSeatkeeper(
    BenchmarkedSystemKind kind,
    LocalCluster cluster,
    String secretKey,
    boolean askLeader,
    HttpClient health)
    implements BenchmarkedSystem {
  private static final int MAX_OBJECTS = 100;

  static BenchmarkedSeatkeeper start(
      BenchmarkedSystemKind kind,
      int nodes,
      ProgramClasspath build,
      boolean askLeader,
      ShutdownCleanup cleanup)
      throws IOException, OnSaleException, InterruptedException {
    LocalCluster cluster =
        NodeLauncher.inTemporaryFolder("seatkeeper-nodes-", cleanup)
            .prepareCluster(
                nodes, 1, ClusterProcessFactory.processes(NodeProcess.Surroundings.NONE), _ -> {});
    cluster.runs(build);
    cluster.start();
    String secretKey = cluster.secretKey();
    try (EventSetup setup = new EventSetup(cluster.urls(), secretKey)) {
      setup.importDrawing("house", BenchVenueLayout.drawing());
      for (BenchVenueLayout layout : BenchVenueLayout.values()) {
        setup.createEvent(layout.key(), "house", layout.key());
      }
      sell(setup);
      for (BenchVenueLayout layout : BenchVenueLayout.values()) {
        setup.awaitEverywhere(layout.key());
      }
    }
    HttpClient health = NodeReadiness.client();
    cleanup.add((ShutdownCleanup.Part) health::close);
    return new BenchmarkedSeatkeeper(kind, cluster, secretKey, askLeader, health);
  }

  private static void sell(EventSetup setup) throws OnSaleException, InterruptedException {
    List<String> seats = new ArrayList<>();
    for (int seat = 0; seat < BenchVenueLayout.SEATS; seat++) {
      seats.add(BenchVenueLayout.label(seat));
      if (seats.size() == MAX_OBJECTS) {
        setup.book(BenchVenueLayout.GONE.key(), seats, "order-" + seat);
        seats.clear();
      }
    }
  }

  @Override
  public List<InetSocketAddress> addresses() {
    List<URI> asked = cluster.urls().stream().filter(node -> !askLeader || leads(node)).toList();
    if (asked.isEmpty()) {
      throw new IllegalStateException(
          "No node says that it leads, so --ask-leader measures nothing.");
    }
    return asked.stream().map(BenchmarkedSeatkeeper::address).toList();
  }

  private boolean leads(URI node) {
    try {
      return NodeReadiness.ask(health, node).shards().stream()
          .anyMatch(NodeReadiness.ShardHealth::leader);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private static InetSocketAddress address(URI url) {
    return new InetSocketAddress(url.getHost(), url.getPort());
  }

  @Override
  public BenchProtocol dialect() {
    return new SeatkeeperBenchProtocol(addresses().getFirst(), secretKey);
  }

  @Override
  public int connections(int clients) {
    return clients;
  }

  @Override
  public List<Long> processes() {
    return cluster.view().members().stream().map(member -> member.process().pid()).toList();
  }

  @Override
  public long entries() throws InterruptedException {
    return NodeReadiness.ask(health, cluster.urls().getFirst()).shards().stream()
        .mapToLong(NodeReadiness.ShardHealth::index)
        .sum();
  }
}
