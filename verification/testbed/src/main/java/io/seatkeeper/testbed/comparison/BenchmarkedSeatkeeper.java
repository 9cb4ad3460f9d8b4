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
    cluster.setBuild(build);
    cluster.start();
    String secretKey = cluster.secretKey();
    try (EventSetup setup = new EventSetup(cluster.urls(), secretKey)) {
      setup.importDrawing("house", BenchVenueLayout.chartJson());
      for (BenchVenueLayout layout : BenchVenueLayout.values()) {
        setup.createEvent(layout.key(), "house", layout.key());
      }
      bookAllSeats(setup);
      for (BenchVenueLayout layout : BenchVenueLayout.values()) {
        setup.awaitEverywhere(layout.key());
      }
    }
    HttpClient health = NodeReadiness.newHttpClient();
    cleanup.add((ShutdownCleanup.Part) health::close);
    return new BenchmarkedSeatkeeper(kind, cluster, secretKey, askLeader, health);
  }

  private static void bookAllSeats(EventSetup setup) throws OnSaleException, InterruptedException {
    List<String> seats = new ArrayList<>();
    for (int seat = 0; seat < BenchVenueLayout.SEATS; seat++) {
      seats.add(BenchVenueLayout.seatLabel(seat));
      if (seats.size() == MAX_OBJECTS) {
        setup.book(BenchVenueLayout.GONE.key(), seats, "order-" + seat);
        seats.clear();
      }
    }
  }

  @Override
  public List<InetSocketAddress> addresses() {
    List<URI> asked = cluster.urls().stream().filter(node -> !askLeader || isLeader(node)).toList();
    if (asked.isEmpty()) {
      throw new IllegalStateException(
          "No node says that it leads, so --ask-leader measures nothing.");
    }
    return asked.stream().map(BenchmarkedSeatkeeper::address).toList();
  }

  private boolean isLeader(URI node) {
    try {
      return NodeReadiness.fetch(health, node).shards().stream()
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
  public BenchProtocol<?> newProtocol() {
    return new SeatkeeperBenchProtocol(addresses().getFirst(), secretKey);
  }

  @Override
  public int connectionCount(int clients) {
    return clients;
  }

  @Override
  public List<Long> processes() {
    return cluster.status().members().stream().map(member -> member.process().pid()).toList();
  }

  @Override
  public long logEntryCount() throws InterruptedException {
    return NodeReadiness.fetch(health, cluster.urls().getFirst()).shards().stream()
        .mapToLong(NodeReadiness.ShardHealth::index)
        .sum();
  }
}
