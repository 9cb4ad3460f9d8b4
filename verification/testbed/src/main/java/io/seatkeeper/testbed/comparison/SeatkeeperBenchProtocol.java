package io.seatkeeper.testbed.comparison;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.seatkeeper.testbed.load.PaddedNumber;
import io.seatkeeper.testbed.load.RawHttpResponse;
import io.seatkeeper.testbed.load.ResponseParser;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Seatkeeper's API, as a shop's server uses it. */
final class SeatkeeperBenchProtocol implements BenchProtocol {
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
  private static final byte[] BEST =
      ascii("\",\"bestAvailable\":{\"count\":2},\"ignoreChannels\":true}");
  private static final byte[] NOT_FREE = ascii("\"code\":\"OBJECT_NOT_FREE\"");
  private static final byte[][] LABELS = new byte[BenchVenueLayout.SEATS][];

  static {
    for (int seat = 0; seat < LABELS.length; seat++) {
      LABELS[seat] = ascii(BenchVenueLayout.label(seat));
    }
  }

  private final RawHttpResponse answer = new RawHttpResponse();
  private final ByteBuffer buffer = ByteBuffer.allocateDirect(MAX_BYTES);
  private final byte[] enter;
  private final byte[] look;
  private final Map<BenchVenueLayout, byte[]> holds = new EnumMap<>(BenchVenueLayout.class);
  private final Map<BenchVenueLayout, byte[]> releases = new EnumMap<>(BenchVenueLayout.class);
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
    enter = ascii("POST /v1/hold-tokens" + changing);
    look = ascii("GET /health/live" + headers + "\r\n\r\n");
    for (BenchVenueLayout layout : BenchVenueLayout.values()) {
      String event = "POST /v1/events/" + layout.key();
      holds.put(layout, ascii(event + "/holds" + changing));
      releases.put(layout, ascii(event + "/releases" + changing));
    }
  }

  private static byte[] ascii(String text) {
    return text.getBytes(ISO_8859_1);
  }

  @Override
  public @Nullable ByteBuffer enter() {
    begin(enter, TOKEN_BODY.length);
    return buffer.put(TOKEN_BODY).flip();
  }

  @Override
  public void entered(BenchClient benchClient) throws IOException {
    benchClient.keep(answer.holdToken());
  }

  @Override
  public ByteBuffer hold(BenchVenueLayout layout, BenchClient benchClient) {
    return chosen(holds, layout, benchClient, HELD_END);
  }

  @Override
  public ByteBuffer release(BenchVenueLayout layout, BenchClient benchClient) {
    return chosen(releases, layout, benchClient, RELEASED_END);
  }

  @Override
  public ByteBuffer holdBest(BenchVenueLayout layout, BenchClient benchClient) {
    begin(request(holds, layout), TOKEN.length + benchClient.pass().length + BEST.length);
    return buffer.put(TOKEN).put(benchClient.pass()).put(BEST).flip();
  }

  @Override
  public ByteBuffer look() {
    return buffer.clear().put(look).flip();
  }

  private ByteBuffer chosen(
      Map<BenchVenueLayout, byte[]> requested,
      BenchVenueLayout layout,
      BenchClient benchClient,
      byte[] end) {
    byte[] first = LABELS[benchClient.firstSeat()];
    byte[] second = LABELS[benchClient.secondSeat()];
    int objects = OBJECTS.length + first.length + BETWEEN.length + second.length;
    begin(
        request(requested, layout),
        TOKEN.length + benchClient.pass().length + objects + end.length);
    buffer.put(TOKEN).put(benchClient.pass());
    return buffer.put(OBJECTS).put(first).put(BETWEEN).put(second).put(end).flip();
  }

  private static byte[] request(Map<BenchVenueLayout, byte[]> requested, BenchVenueLayout layout) {
    return Objects.requireNonNull(requested.get(layout));
  }

  private void begin(byte[] request, int bodyLength) {
    buffer.clear().put(request);
    PaddedNumber.write(buffer, requests++, NUMBER_DIGITS);
    buffer.put(CONTENT_LENGTH);
    PaddedNumber.write(buffer, bodyLength, LENGTH_DIGITS);
    buffer.put(BODY);
  }

  @Override
  public ResponseParser parser() {
    return answer;
  }

  @Override
  public boolean turnedAway() {
    return answer.status() == UNAVAILABLE;
  }

  @Override
  public boolean granted() throws IOException {
    boolean refused = answer.status() == CONFLICT && answer.says(NOT_FREE);
    if (!refused && answer.status() >= 300) {
      throw new IOException("the node answered " + answer);
    }
    return !refused;
  }

  @Override
  public void takeBest(BenchClient benchClient) throws IOException {
    List<String> labels = answer.labels(2);
    benchClient.take(seat(labels.getFirst()), seat(labels.getLast()));
  }

  private static int seat(String label) {
    int dash = label.indexOf('-');
    int row = Integer.parseInt(label, 0, dash, 10);
    int seat = Integer.parseInt(label, dash + 1, label.length(), 10);
    return (row - 1) * BenchVenueLayout.SEATS_A_ROW + seat - 1;
  }
}
