package io.seatkeeper.testbed.comparison;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;

/**
 * The PostgreSQL wire protocol, version 3. Statements are prepared once per connection, parameters
 * are binary, and each request is one round trip and one transaction.
 */
final class PostgresBenchProtocol implements BenchProtocol {
  static final String USER = "postgres";

  private static final int VERSION = 3 << 16;
  private static final int INT = 23;
  private static final int BIGINT = 20;
  private static final int MAX_BYTES = 16 * 1024;

  /** A message's kind and length. */
  private static final int HEAD = 5;

  private static final String LOOK = "look";

  private final byte[] bytes = new byte[MAX_BYTES];
  private final ByteBuffer answer = ByteBuffer.wrap(bytes);
  private final ByteBuffer buffer = ByteBuffer.allocateDirect(MAX_BYTES);
  private final Map<BenchVenueLayout, byte[]> holds = new EnumMap<>(BenchVenueLayout.class);
  private final Map<BenchVenueLayout, byte[]> bestHolds = new EnumMap<>(BenchVenueLayout.class);
  private final Map<BenchVenueLayout, byte[]> releases = new EnumMap<>(BenchVenueLayout.class);

  PostgresBenchProtocol() {
    for (BenchVenueLayout layout : BenchVenueLayout.values()) {
      holds.put(layout, text("hold_" + layout.key()));
      bestHolds.put(layout, text("best_" + layout.key()));
      releases.put(layout, text("release_" + layout.key()));
    }
  }

  private static byte[] text(String text) {
    return (text + "\0").getBytes(UTF_8);
  }

  /** Both seats or none: they are locked in their order, so that no two wait for each other. */
  private static String hold(BenchVenueLayout layout) {
    return """
    WITH free AS MATERIALIZED (
      SELECT seat FROM %1$s WHERE seat IN ($1, $2) AND (holder IS NULL OR held_until < now())
      ORDER BY seat FOR UPDATE)
    UPDATE %1$s SET holder = $3, held_until = now() + interval '15 minutes'
    WHERE seat IN ($1, $2) AND (SELECT count(*) FROM free) = 2\
    """
        .formatted(layout.key());
  }

  private static String release(BenchVenueLayout layout) {
    return "UPDATE %s SET holder = NULL, held_until = NULL WHERE seat IN ($1, $2) AND holder = $3"
        .formatted(layout.key());
  }

  /** Nobody waits for seats that somebody else is about to get. */
  private static String holdBest(BenchVenueLayout layout) {
    return """
    WITH best AS MATERIALIZED (
      SELECT seat FROM %1$s WHERE holder IS NULL ORDER BY seat LIMIT 2 FOR UPDATE SKIP LOCKED)
    UPDATE %1$s SET holder = $1, held_until = now() + interval '15 minutes'
    WHERE seat = ANY (ARRAY(SELECT seat FROM best)) RETURNING seat\
    """
        .formatted(layout.key());
  }

  @Override
  public void greet(SocketChannel channel) throws IOException {
    byte[] words = ("user\0" + USER + "\0database\0postgres\0\0").getBytes(UTF_8);
    buffer.clear().putInt(8 + words.length).putInt(VERSION).put(words);
    ask(channel);
    buffer.clear();
    for (BenchVenueLayout layout : BenchVenueLayout.values()) {
      prepare(name(holds, layout), hold(layout), INT, INT, BIGINT);
      prepare(name(bestHolds, layout), holdBest(layout), BIGINT);
      prepare(name(releases, layout), release(layout), INT, INT, BIGINT);
    }
    prepare(text(LOOK), "SELECT 1");
    sync();
    ask(channel);
  }

  /** Sends what the buffer has, and waits until the server is ready for more. */
  private void ask(SocketChannel channel) throws IOException {
    buffer.flip();
    while (buffer.hasRemaining()) {
      channel.write(buffer);
    }
    answer.clear();
    do {
      if (channel.read(answer) < 0) {
        throw new EOFException("PostgreSQL has closed the connection");
      }
    } while (!complete());
    granted();
  }

  private void prepare(byte[] name, String statement, int... types) {
    int start = begin('P');
    buffer.put(name).put(text(statement)).putShort((short) types.length);
    for (int type : types) {
      buffer.putInt(type);
    }
    end(start);
  }

  private int begin(char kind) {
    buffer.put((byte) kind).putInt(0);
    return buffer.position() - Integer.BYTES;
  }

  private void end(int start) {
    buffer.putInt(start, buffer.position() - start);
  }

  private void sync() {
    end(begin('S'));
  }

  private static byte[] name(Map<BenchVenueLayout, byte[]> statements, BenchVenueLayout layout) {
    return Objects.requireNonNull(statements.get(layout));
  }

  @Override
  public ByteBuffer hold(BenchVenueLayout layout, BenchClient benchClient) {
    return chosen(name(holds, layout), benchClient);
  }

  @Override
  public ByteBuffer release(BenchVenueLayout layout, BenchClient benchClient) {
    return chosen(name(releases, layout), benchClient);
  }

  @Override
  public ByteBuffer holdBest(BenchVenueLayout layout, BenchClient benchClient) {
    int start = bind(name(bestHolds, layout), 1);
    buffer.putInt(Long.BYTES).putLong(benchClient.number());
    return execute(start);
  }

  @Override
  public ByteBuffer look() {
    return execute(bind(text(LOOK), 0));
  }

  private ByteBuffer chosen(byte[] statement, BenchClient benchClient) {
    int start = bind(statement, 3);
    buffer.putInt(Integer.BYTES).putInt(benchClient.firstSeat());
    buffer.putInt(Integer.BYTES).putInt(benchClient.secondSeat());
    buffer.putInt(Long.BYTES).putLong(benchClient.number());
    return execute(start);
  }

  /** Begins to bind the unnamed portal; all parameters are binary. */
  private int bind(byte[] statement, int parameters) {
    buffer.clear();
    int start = begin('B');
    buffer.put((byte) 0).put(statement).putShort((short) 1).putShort((short) 1);
    buffer.putShort((short) parameters);
    return start;
  }

  private ByteBuffer execute(int bound) {
    // Results are binary, too.
    buffer.putShort((short) 1).putShort((short) 1);
    end(bound);
    int start = begin('E');
    buffer.put((byte) 0).putInt(0);
    end(start);
    sync();
    return buffer.flip();
  }

  @Override
  public ByteBuffer startWith(byte[] begun) {
    return answer.clear().put(begun);
  }

  @Override
  public byte[] soFar() {
    return Arrays.copyOf(bytes, answer.position());
  }

  /** The server says that it is ready, and has said everything before. */
  @Override
  public boolean complete() {
    return find('Z') >= 0;
  }

  /** Where a message of a kind begins; -1 when there is none. */
  private int find(char kind) {
    int at = 0;
    while (at + HEAD <= answer.position()) {
      int next = at + 1 + answer.getInt(at + 1);
      if (bytes[at] == kind) {
        return next <= answer.position() ? at : -1;
      }
      at = next;
    }
    return -1;
  }

  @Override
  public boolean granted() throws IOException {
    int error = find('E');
    if (error >= 0) {
      String words = new String(bytes, error + HEAD, answer.getInt(error + 1) - 4, UTF_8);
      throw new IOException("PostgreSQL answered " + words.replace('\0', ' ').strip());
    }
    int done = find('C');
    // "UPDATE 2", and a zero byte.
    return done < 0 || bytes[done + answer.getInt(done + 1) - 1] != '0';
  }

  @Override
  public void takeBest(BenchClient benchClient) throws IOException {
    int first = find('D');
    if (first < 0) {
      throw new IOException("PostgreSQL has no seats left");
    }
    // A row is its kind, its length, the number of columns, and the only column with its length.
    int row = HEAD + Short.BYTES + 2 * Integer.BYTES;
    int value = row - Integer.BYTES;
    benchClient.take(answer.getInt(first + value), answer.getInt(first + row + value));
  }
}
