package io.seatkeeper.testbed.comparison;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.seatkeeper.testbed.driver.SocketTransport;
import io.seatkeeper.testbed.driver.Transport;
import io.seatkeeper.testbed.load.PaddedNumber;
import io.seatkeeper.testbed.load.RawHttpResponse;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** Seatkeeper's API, as a shop's server uses it. */
final class SeatkeeperBenchProtocol implements BenchProtocol<ByteBuffer> {
  private static final int MAX_BYTES = 8 * 1024;
  private static final int NUMBER_DIGITS = 10;
  private static final int LENGTH_DIGITS = 4;
  private static final int CONFLICT = 409;
  private static final int UNAVAILABLE = 503;

  private static final byte[] CONTENT_LENGTH = ascii("\r\ncontent-length: ");
  private static final byte[] BODY = ascii("\r\n\r\n");
  private static final byte[] TOKEN_BODY = ascii("{\"holdMillis\":900000}");
  private static final byte[] TOKEN = ascii("{\"holdToken\":\"");
  private static final byte[] OBJECTS = ascii("\",\"objects\":[\"");
  private static final byte[] BETWEEN = ascii("\",\"");
  private static final byte[] HELD_END = ascii("\"],\"ignoreChannels\":true}");
  private static final byte[] RELEASED_END = ascii("\"]}");
  private static final byte[] NOT_FREE = ascii("\"code\":\"OBJECT_NOT_FREE\"");
  private static final byte[][] LABELS = new byte[BenchVenueLayout.SEATS][];

  static {
    for (int seat = 0; seat < LABELS.length; seat++) {
      LABELS[seat] = ascii(BenchVenueLayout.seatLabel(seat));
    }
  }

  private final RawHttpResponse response = new RawHttpResponse();
  private final ByteBuffer buffer = ByteBuffer.allocateDirect(MAX_BYTES);
  private final byte[] tokenRequest;
  private final byte[] holds;
  private final byte[] releases;
  private long requests;

  /** The key must be a test workspace's secret key. */
  SeatkeeperBenchProtocol(InetSocketAddress to, String secretKey) {
    byte[] name = new byte[6];
    new SecureRandom().nextBytes(name);
    String headers =
        " HTTP/1.1\r\nhost: "
            + to.getHostString()
            + ":"
            + to.getPort()
            + "\r\nauthorization: Bearer "
            + secretKey;
    String changing =
        headers
            + "\r\ncontent-type: application/json\r\nidempotency-key: "
            + HexFormat.of().formatHex(name)
            + "-";
    tokenRequest = ascii("POST /v1/hold-tokens" + changing);
    String event = "POST /v1/events/" + BenchVenueLayout.KEY;
    holds = ascii(event + "/holds" + changing);
    releases = ascii(event + "/releases" + changing);
  }

  private static byte[] ascii(String text) {
    return text.getBytes(ISO_8859_1);
  }

  @Override
  public @Nullable ByteBuffer encodeTokenRequest() {
    writeHeaders(tokenRequest, TOKEN_BODY.length);
    return buffer.put(TOKEN_BODY).flip();
  }

  @Override
  public void readHoldToken(BenchClient benchClient) throws IOException {
    benchClient.setHoldToken(response.holdToken());
  }

  @Override
  public ByteBuffer encodeHold(BenchClient benchClient) {
    return encodeForSeats(holds, benchClient, HELD_END);
  }

  @Override
  public ByteBuffer encodeRelease(BenchClient benchClient) {
    return encodeForSeats(releases, benchClient, RELEASED_END);
  }

  private ByteBuffer encodeForSeats(
      byte[] requested,
      BenchClient benchClient,
      byte[] end) {
    byte[] first = LABELS[benchClient.firstSeat()];
    byte[] second = LABELS[benchClient.secondSeat()];
    int objects = OBJECTS.length + first.length + BETWEEN.length + second.length;
    writeHeaders(
        requested,
        TOKEN.length + benchClient.holdToken().length + objects + end.length);
    buffer.put(TOKEN).put(benchClient.holdToken());
    return buffer.put(OBJECTS).put(first).put(BETWEEN).put(second).put(end).flip();
  }

  private void writeHeaders(byte[] request, int bodyLength) {
    buffer.clear().put(request);
    PaddedNumber.write(buffer, requests++, NUMBER_DIGITS);
    buffer.put(CONTENT_LENGTH);
    PaddedNumber.write(buffer, bodyLength, LENGTH_DIGITS);
    buffer.put(BODY);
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
    boolean refused = response.status() == CONFLICT && response.bodyContains(NOT_FREE);
    if (!refused && response.status() >= 300) {
      throw new IOException("the node answered " + response);
    }
    return !refused;
  }
}
