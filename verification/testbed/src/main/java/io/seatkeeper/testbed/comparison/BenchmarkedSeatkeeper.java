package io.seatkeeper.testbed.comparison;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.cli.NodeProcess;
import io.seatkeeper.server.cli.NodeReadiness;
import io.seatkeeper.server.cli.ProgramClasspath;
import io.seatkeeper.testbed.cluster.ClusterProcessFactory;
import io.seatkeeper.testbed.cluster.LocalCluster;
import io.seatkeeper.testbed.cluster.TemporaryFolder;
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
 */
final class BenchmarkedSeatkeeper implements BenchmarkedSystem {
  private static final int MAX_OBJECTS = 100;

  private final BenchmarkedSystemKind kind;
  private final TemporaryFolder folder;
  private final LocalCluster cluster;
  private final String secretKey;
  private final boolean askLeader;
  private final HttpClient health = NodeReadiness.client();

  private BenchmarkedSeatkeeper(
      BenchmarkedSystemKind kind,
      TemporaryFolder folder,
      LocalCluster cluster,
      String secretKey,
      boolean askLeader) {
    this.kind = kind;
    this.folder = folder;
    this.cluster = cluster;
    this.secretKey = secretKey;
    this.askLeader = askLeader;
  }

  /**
   * Starts so many nodes on a folder of their own.
   *
   * @param build what they run
   * @param askLeader whether clients ask only the node that leads
   * @throws IOException when they do not start
   * @throws OnSaleException when the houses cannot be put on sale
   */
  static BenchmarkedSeatkeeper start(
      BenchmarkedSystemKind kind, int nodes, ProgramClasspath build, boolean askLeader)
      throws IOException, OnSaleException, InterruptedException {
    TemporaryFolder folder = TemporaryFolder.create("seatkeeper-nodes-");
    LocalCluster cluster =
        LocalCluster.in(
            new LocalCluster.Options(nodes, 1, false, FreePort.any(), folder.path()),
            ClusterProcessFactory.processes(NodeProcess.Surroundings.NONE),
            _ -> {});
    try {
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
      return new BenchmarkedSeatkeeper(kind, folder, cluster, secretKey, askLeader);
    } catch (IOException | OnSaleException | InterruptedException | RuntimeException e) {
      cluster.close();
      folder.close();
      throw e;
    }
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
  public BenchmarkedSystemKind kind() {
    return kind;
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

  @Override
  public void close() {
    health.close();
    cluster.close();
    folder.close();
  }
}
