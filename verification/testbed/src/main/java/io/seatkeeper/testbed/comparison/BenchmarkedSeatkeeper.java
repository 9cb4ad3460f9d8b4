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
import java.net.http.HttpClient;
import java.util.List;

/**
 * Seatkeeper nodes as {@code serve} starts them: with both JIT compilers, regardless of the number
 * of nodes.
 */
record BenchmarkedSeatkeeper(
    BenchmarkedSystemKind kind, LocalCluster cluster, String secretKey, HttpClient health)
    implements BenchmarkedSystem {

  static BenchmarkedSeatkeeper start(
      BenchmarkedSystemKind kind, int nodes, ProgramClasspath build, ShutdownCleanup cleanup)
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
      setup.createEvent(BenchVenueLayout.KEY, "house", BenchVenueLayout.KEY);
      setup.awaitEverywhere(BenchVenueLayout.KEY);
    }
    HttpClient health = NodeReadiness.newHttpClient();
    cleanup.add((ShutdownCleanup.Part) health::close);
    return new BenchmarkedSeatkeeper(kind, cluster, secretKey, health);
  }

  @Override
  public List<InetSocketAddress> addresses() {
    return cluster.urls().stream()
        .map(url -> new InetSocketAddress(url.getHost(), url.getPort()))
        .toList();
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
