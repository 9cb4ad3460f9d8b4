package io.seatkeeper.testbed.load;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;

/** Encodes the three requests of a purchase into one buffer from precomputed parts. */
final class PurchaseRequestEncoder {
  private static final int MAX_BYTES = 8 * 1024;
  private static final int NUMBER_DIGITS = 10;

  private static final byte[] POST = ascii("POST ");
  private static final byte[] TOKENS = ascii("/v1/hold-tokens");
  private static final byte[] HOLDS = ascii("/holds");
  private static final byte[] BOOKINGS = ascii("/bookings");
  private static final byte[] IDEMPOTENCY_KEY = ascii("\r\nidempotency-key: ");
  private static final byte[] CONTENT_LENGTH = ascii("\r\ncontent-length: ");
  private static final byte[] BODY = ascii("\r\n\r\n");
  private static final byte[] HOLD_TOKEN = ascii("{\"holdToken\":\"");
  private static final byte[] OBJECTS = ascii("\",\"objects\":[");
  private static final byte[] END = ascii("]}");
  private static final byte[] ORDER = ascii("],\"order\":\"");
  private static final byte[] ORDER_END = ascii("\"}");

  private final ByteBuffer buffer = ByteBuffer.allocateDirect(MAX_BYTES);
  private final byte[] headers;
  private final byte[] tokenBody;
  private final byte[] run;

  /**
   * Creates an encoder for one node.
   *
   * @param run the prefix of idempotency keys and order references
   */
  PurchaseRequestEncoder(InetSocketAddress to, String key, String run, long holdMillis) {
    this.headers =
        ascii(
            " HTTP/1.1\r\nhost: "
                + to.getHostString()
                + ":"
                + to.getPort()
                + "\r\nauthorization: Bearer "
                + key
                + "\r\ncontent-type: application/json");
    this.tokenBody = ascii("{\"holdMillis\":" + holdMillis + "}");
    this.run = ascii(run + "-");
  }

  private static byte[] ascii(String text) {
    return text.getBytes(ISO_8859_1);
  }

  ByteBuffer encodeTokenRequest() {
    buffer.clear().put(POST).put(TOKENS).put(headers).put(CONTENT_LENGTH);
    PaddedNumber.write(buffer, tokenBody.length, 2);
    return buffer.put(BODY).put(tokenBody).flip();
  }

  /** Each call is a new attempt, with its own idempotency key. */
  ByteBuffer encodeHold(OpenLoopBuyer openLoopBuyer, OverloadTestEvent.Pair seats) {
    openLoopBuyer.holds++;
    writeHeaders(seats, HOLDS, openLoopBuyer, (char) ('a' + openLoopBuyer.holds % 26));
    int length = HOLD_TOKEN.length + openLoopBuyer.holdToken.length + OBJECTS.length;
    PaddedNumber.write(buffer, length + seats.labels().length + END.length, 4);
    return writeTokenAndSeats(openLoopBuyer, seats).put(END).flip();
  }

  /** Each call encodes the same request. */
  ByteBuffer encodeBooking(OpenLoopBuyer openLoopBuyer, OverloadTestEvent.Pair seats) {
    writeHeaders(seats, BOOKINGS, openLoopBuyer, 'B');
    int length = HOLD_TOKEN.length + openLoopBuyer.holdToken.length + OBJECTS.length;
    int order = ORDER.length + run.length + NUMBER_DIGITS + ORDER_END.length;
    PaddedNumber.write(buffer, length + seats.labels().length + order, 4);
    writeTokenAndSeats(openLoopBuyer, seats).put(ORDER).put(run);
    PaddedNumber.write(buffer, openLoopBuyer.number, NUMBER_DIGITS);
    return buffer.put(ORDER_END).flip();
  }

  private void writeHeaders(
      OverloadTestEvent.Pair seats, byte[] step, OpenLoopBuyer openLoopBuyer, char what) {
    buffer.clear().put(POST).put(seats.path()).put(step).put(headers);
    buffer.put(IDEMPOTENCY_KEY).put(run);
    PaddedNumber.write(buffer, openLoopBuyer.number, NUMBER_DIGITS);
    buffer.put((byte) what).put(CONTENT_LENGTH);
  }

  private ByteBuffer writeTokenAndSeats(OpenLoopBuyer openLoopBuyer, OverloadTestEvent.Pair seats) {
    return buffer
        .put(BODY)
        .put(HOLD_TOKEN)
        .put(openLoopBuyer.holdToken)
        .put(OBJECTS)
        .put(seats.labels());
  }
}
