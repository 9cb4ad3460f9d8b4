package io.seatkeeper.testbed.comparison;

import io.seatkeeper.testbed.driver.SocketTransport;
import io.seatkeeper.testbed.driver.Transport;
import io.seatkeeper.testbed.http.LoadHttpRequest;
import io.seatkeeper.testbed.http.RawHttpResponse;
import io.seatkeeper.testbed.load.SeatChoice;
import java.io.IOException;
import java.net.InetSocketAddress;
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
