package io.seatkeeper.testbed.comparison;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.testbed.driver.ResponseParser;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Arrays;
import java.util.List;

/**
 * The PostgreSQL wire protocol, version 3. Statements are prepared once per connection, parameters
 * are binary, and each request is one round trip and one transaction. For one thread.
 */
public final class PostgresWire implements ResponseParser {
  static final String USER = "postgres";

  /** The type of a parameter with four bytes. */
  static final int INT = 23;

  /** The type of a parameter with eight bytes. */
  public static final int BIGINT = 20;

  private static final int VERSION = 3 << 16;
  private static final int MAX_BYTES = 16 * 1024;

  /** A message's kind and length. */
  private static final int HEAD = 5;

  private final byte[] bytes = new byte[MAX_BYTES];
  private final ByteBuffer response = ByteBuffer.wrap(bytes);
  private final ByteBuffer buffer = ByteBuffer.allocateDirect(MAX_BYTES);

  public static final class Statement {
    private final byte[] name;
    private final String sql;
    private final int[] types;

    public Statement(String name, String sql, int... types) {
      this.name = nullTerminated(name);
      this.sql = sql;
      this.types = types.clone();
    }
  }

  private static byte[] nullTerminated(String text) {
    return (text + "\0").getBytes(UTF_8);
  }

  /** Logs in on a blocking channel, and prepares statements. */
  public void handshake(SocketChannel channel, List<Statement> statements) throws IOException {
    call(channel, encodeLogin());
    call(channel, encodePreparation(statements));
  }

  public ByteBuffer encodeLogin() {
    byte[] words = ("user\0" + USER + "\0database\0postgres\0\0").getBytes(UTF_8);
    return buffer.clear().putInt(8 + words.length).putInt(VERSION).put(words).flip();
  }

  public ByteBuffer encodePreparation(List<Statement> statements) {
    buffer.clear();
    statements.forEach(this::prepare);
    endMessage(beginMessage('S'));
    return buffer.flip();
  }

  /** Sends a request on a blocking channel, and waits until the server is ready for more. */
  public void call(SocketChannel channel, ByteBuffer request) throws IOException {
    while (request.hasRemaining()) {
      channel.write(request);
    }
    response.clear();
    do {
      if (channel.read(response) < 0) {
        throw new EOFException("PostgreSQL has closed the connection");
      }
    } while (!isComplete());
    affectedRows();
  }

  private void prepare(Statement statement) {
    int start = beginMessage('P');
    buffer
        .put(statement.name)
        .put(nullTerminated(statement.sql))
        .putShort((short) statement.types.length);
    for (int type : statement.types) {
      buffer.putInt(type);
    }
    endMessage(start);
  }

  private int beginMessage(char kind) {
    buffer.put((byte) kind).putInt(0);
    return buffer.position() - Integer.BYTES;
  }

  private void endMessage(int start) {
    buffer.putInt(start, buffer.position() - start);
  }

  /** The request that runs a statement. It must be sent before the next one is encoded. */
  public ByteBuffer execute(Statement statement, long... parameters) {
    buffer.clear();
    int bind = beginMessage('B');
    buffer.put((byte) 0).put(statement.name).putShort((short) 1).putShort((short) 1);
    buffer.putShort((short) parameters.length);
    for (int at = 0; at < parameters.length; at++) {
      if (statement.types[at] == INT) {
        buffer.putInt(Integer.BYTES).putInt((int) parameters[at]);
      } else {
        buffer.putInt(Long.BYTES).putLong(parameters[at]);
      }
    }
    // Results are binary, too.
    buffer.putShort((short) 1).putShort((short) 1);
    return endExecution(bind);
  }

  /** Like {@link #execute}, with parameters and results as text. */
  public ByteBuffer executeText(Statement statement, List<String> parameters) {
    buffer.clear();
    int bind = beginMessage('B');
    buffer
        .put((byte) 0)
        .put(statement.name)
        .putShort((short) 0)
        .putShort((short) parameters.size());
    for (String parameter : parameters) {
      byte[] text = parameter.getBytes(UTF_8);
      buffer.putInt(text.length).put(text);
    }
    buffer.putShort((short) 0);
    return endExecution(bind);
  }

  private ByteBuffer endExecution(int bind) {
    endMessage(bind);
    int execute = beginMessage('E');
    buffer.put((byte) 0).putInt(0);
    endMessage(execute);
    endMessage(beginMessage('S'));
    return buffer.flip();
  }

  @Override
  public ByteBuffer resumeBuffer(byte[] begun) {
    return response.clear().put(begun);
  }

  @Override
  public byte[] receivedBytes() {
    return Arrays.copyOf(bytes, response.position());
  }

  /** A response ends with ReadyForQuery. */
  @Override
  public boolean isComplete() {
    return findMessage('Z') >= 0;
  }

  /** Returns the offset of a message of that type, or -1. */
  private int findMessage(char kind) {
    int at = 0;
    while (at + HEAD <= response.position()) {
      int next = at + 1 + response.getInt(at + 1);
      if (bytes[at] == kind) {
        return next <= response.position() ? at : -1;
      }
      at = next;
    }
    return -1;
  }

  /**
   * Whether the last statement affected any rows. It must affect fewer than ten.
   *
   * @throws IOException when it failed
   */
  public boolean affectedRows() throws IOException {
    int error = findMessage('E');
    if (error >= 0) {
      String words = new String(bytes, error + HEAD, response.getInt(error + 1) - 4, UTF_8);
      throw new IOException("PostgreSQL answered " + words.replace('\0', ' ').strip());
    }
    int done = findMessage('C');
    // "UPDATE 2", and a zero byte.
    return done < 0 || bytes[done + response.getInt(done + 1) - 1] != '0';
  }

  /**
   * The value in a row of a result with one {@link #INT} column.
   *
   * @throws IOException when the result is empty
   */
  public int intAtRow(int row) throws IOException {
    int first = findMessage('D');
    if (first < 0) {
      throw new IOException("PostgreSQL returned no rows");
    }
    // A row is its kind, its length, the number of columns, and the only column with its length.
    int rowBytes = HEAD + Short.BYTES + 2 * Integer.BYTES;
    return response.getInt(first + (row + 1) * rowBytes - Integer.BYTES);
  }

  /**
   * The first value of a text result; empty if there is none.
   *
   * @throws IOException when the statement failed
   */
  public String firstText() throws IOException {
    affectedRows();
    int row = findMessage('D');
    if (row < 0) {
      return "";
    }
    int length = row + HEAD + Short.BYTES;
    return new String(bytes, length + Integer.BYTES, Math.max(0, response.getInt(length)), UTF_8);
  }
}
