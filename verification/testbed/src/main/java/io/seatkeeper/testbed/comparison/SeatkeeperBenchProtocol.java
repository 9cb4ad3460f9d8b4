package io.seatkeeper.testbed.comparison;

import io.seatkeeper.server.cli.NodeProcess;
import io.seatkeeper.server.cli.NodeReadiness;
import io.seatkeeper.server.cli.ProgramClasspath;
import io.seatkeeper.testbed.cluster.ClusterProcessFactory;
import io.seatkeeper.testbed.cluster.LocalCluster;
import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import io.seatkeeper.testbed.driver.SocketTransport;
import io.seatkeeper.testbed.driver.Transport;
import io.seatkeeper.testbed.harness.NodeLauncher;
import io.seatkeeper.testbed.http.LoadHttpRequest;
import io.seatkeeper.testbed.http.RawHttpResponse;
import io.seatkeeper.testbed.load.EventSetup;
import io.seatkeeper.testbed.load.OnSaleException;
import io.seatkeeper.testbed.load.SeatChoice;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;

/** Seatkeeper's API, as a shop's server uses it. */
final class SeatkeeperBenchProtocol implements BenchProtocol<ByteBuffer> {
  private static final long HOLD_MILLIS = 900_000;
  private static final int CONFLICT = 409;
  private static final int UNAVAILABLE = 503;
  private static final List<String> LABELS =
      IntStream.range(0, BenchVenueLayout.SEATS).mapToObj(BenchVenueLayout::seatLabel).toList();

  private final RawHttpResponse response = new RawHttpResponse();
  private final String headers;

  /** The key must be a test workspace's secret key. */
  SeatkeeperBenchProtocol(InetSocketAddress to, String secretKey) {
    this.headers = LoadHttpRequest.commonHeaders(to, secretKey);
  }

  /** Starts nodes as {@code serve} does: with both JIT compilers, however many nodes there are. */
  static BenchmarkedSystem startNodes(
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
    List<InetSocketAddress> addresses =
        cluster.urls().stream()
            .map(url -> new InetSocketAddress(url.getHost(), url.getPort()))
            .toList();
    return new BenchmarkedSystem(
        kind,
        addresses,
        () -> new SeatkeeperBenchProtocol(addresses.getFirst(), secretKey),
        Integer.MAX_VALUE,
        cluster.processes(),
        () ->
            NodeReadiness.fetch(health, cluster.urls().getFirst()).shards().stream()
                .mapToLong(NodeReadiness.ShardHealth::index)
                .sum());
  }

  @Override
  public ByteBuffer encodeTokenRequest(BenchClient client) {
    return client.buyer().requestHoldToken(HOLD_MILLIS).encode(headers);
  }

  @Override
  public void readHoldToken(BenchClient client) throws IOException {
    if (!client.buyer().readHoldToken(response.body())) {
      throw new IOException("the node answered " + response);
    }
  }

  @Override
  public ByteBuffer encodeHold(BenchClient client) {
    return client.buyer().hold(seats(client)).encode(headers);
  }

  @Override
  public ByteBuffer encodeRelease(BenchClient client) {
    return client.buyer().release(seats(client)).encode(headers);
  }

  private static SeatChoice seats(BenchClient client) {
    return SeatChoice.objects(LABELS.get(client.firstSeat()), LABELS.get(client.secondSeat()));
  }

  @Override
  public Transport<ByteBuffer> transport() {
    return new SocketTransport(response);
  }

  @Override
  public boolean isOverloaded() {
    return response.status() == UNAVAILABLE;
  }

  @Override
  public boolean isGranted() throws IOException {
    boolean taken =
        response.status() == CONFLICT && response.body().contains("\"code\":\"OBJECT_NOT_FREE\"");
    if (!taken && response.status() >= 300) {
      throw new IOException("the node answered " + response);
    }
    return !taken;
  }
}
