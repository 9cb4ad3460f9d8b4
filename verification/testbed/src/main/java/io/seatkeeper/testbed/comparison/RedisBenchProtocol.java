package io.seatkeeper.testbed.comparison;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.seatkeeper.testbed.driver.ResponseParser;
import io.seatkeeper.testbed.driver.SocketTransport;
import io.seatkeeper.testbed.driver.Transport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** The Redis protocol, with the scripts of a shop that stores its seats in Redis. */
final class RedisBenchProtocol implements BenchProtocol<ByteBuffer>, ResponseParser {
  /** One key per seat, which expires with the hold. */
  static final String HOLD =
      "if redis.call('EXISTS', KEYS[1], KEYS[2]) > 0 then return 0 end "
          + "redis.call('SET', KEYS[1], ARGV[1], 'PX', 900000) "
          + "redis.call('SET', KEYS[2], ARGV[1], 'PX', 900000) return 1";

  static final String RELEASE =
      "if redis.call('GET', KEYS[1]) ~= ARGV[1] or redis.call('GET', KEYS[2]) ~= ARGV[1] then"
          + " return 0 end redis.call('DEL', KEYS[1], KEYS[2]) return 1";

  private static final int MAX_BYTES = 4 * 1024;

  private final byte[] bytes = new byte[MAX_BYTES];
  private final ByteBuffer response = ByteBuffer.wrap(bytes);
  private final ByteBuffer buffer = ByteBuffer.allocateDirect(MAX_BYTES);
  private final Scripts scripts;

  /** The digests by which Redis knows the scripts. */
  record Scripts(String hold, String release) {}

  RedisBenchProtocol(Scripts scripts) {
    this.scripts = scripts;
  }

  @Override
  public ByteBuffer encodeHold(BenchClient benchClient) {
    return encodeForSeats(scripts.hold(), benchClient);
  }

  @Override
  public ByteBuffer encodeRelease(BenchClient benchClient) {
    return encodeForSeats(scripts.release(), benchClient);
  }

  private ByteBuffer encodeForSeats(String script, BenchClient benchClient) {
    writeCommand(
        buffer.clear(),
        "EVALSHA",
        script,
        "2",
        BenchVenueLayout.KEY + benchClient.firstSeat(),
        BenchVenueLayout.KEY + benchClient.secondSeat(),
        String.valueOf(benchClient.number()));
    return buffer.flip();
  }

  static void writeCommand(ByteBuffer to, String command, String first, String... others) {
    StringBuilder text = new StringBuilder(256);
    text.append('*').append(2 + others.length).append("\r\n");
    appendBulkString(text, command);
    appendBulkString(text, first);
    for (String other : others) {
      appendBulkString(text, other);
    }
    to.put(text.toString().getBytes(ISO_8859_1));
  }

  private static void appendBulkString(StringBuilder text, String word) {
    text.append('$').append(word.length()).append("\r\n").append(word).append("\r\n");
  }

  @Override
  public void resume(byte[] received) {
    response.clear().put(received);
  }

  @Override
  public ByteBuffer buffer() {
    return response;
  }

  @Override
  public byte[] receivedBytes() {
    return Arrays.copyOf(bytes, response.position());
  }

  @Override
  public boolean isComplete() throws IOException {
    int end = response.position();
    if (end < 3 || bytes[end - 1] != '\n') {
      return false;
    }
    if (bytes[0] != '$') {
      return true;
    }
    int line = responseText().indexOf('\n');
    return line + 1 < end;
  }

  private String responseText() {
    return new String(bytes, 0, response.position(), ISO_8859_1);
  }

  @Override
  public boolean isGranted() throws IOException {
    if (bytes[0] == '-') {
      throw new IOException("Redis answered " + responseText().strip());
    }
    return !(bytes[0] == ':' && bytes[1] == '0');
  }

  @Override
  public Transport<ByteBuffer> transport() {
    return new SocketTransport(this);
  }
}
