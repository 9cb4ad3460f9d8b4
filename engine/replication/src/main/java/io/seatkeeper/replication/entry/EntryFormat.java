package io.seatkeeper.replication.entry;

import io.seatkeeper.core.codec.format.UnknownFormatException;
import io.seatkeeper.core.codec.format.UnreadableException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The encoding of a log entry: the two timestamps, then the commands of a batch.
 *
 * <pre>
 * format (1)              1 byte
 * log time, wall time     8 + 8 bytes
 * number of commands      4 bytes
 * commands: length, bytes 4 bytes + length
 * </pre>
 */
public final class EntryFormat {
  public static final int HEADER_BYTES = 21;
  public static final int BYTES_PER_COMMAND = 4;

  private static final byte FORMAT = 1;

  private EntryFormat() {}

  public static byte[] write(long logMillis, long wallMillis, List<byte[]> commands) {
    int size = HEADER_BYTES;
    for (byte[] command : commands) {
      size += BYTES_PER_COMMAND + command.length;
    }
    ByteBuffer entry = ByteBuffer.allocate(size);
    entry.put(FORMAT).putLong(logMillis).putLong(wallMillis).putInt(commands.size());
    for (byte[] command : commands) {
      entry.putInt(command.length).put(command);
    }
    return entry.array();
  }

  public static final class Reader {
    private final byte[] bytes;
    private final ByteBuffer entry;
    private final long logMillis;
    private final long wallMillis;
    private final int commands;
    private int offset;
    private int length;

    /**
     * A reader before the first command.
     *
     * @throws UnknownFormatException when a newer build wrote the entry
     * @throws UnreadableException when it cannot be an entry
     */
    public Reader(byte[] bytes) {
      if (bytes.length > 0 && bytes[0] != FORMAT) {
        throw new UnknownFormatException(
            "log entries of format " + bytes[0] + " are not supported by this build");
      }
      if (bytes.length < HEADER_BYTES) {
        throw new UnreadableException("a log entry of " + bytes.length + " bytes is truncated");
      }
      this.bytes = bytes;
      this.entry = ByteBuffer.wrap(bytes).position(1);
      this.logMillis = entry.getLong();
      this.wallMillis = entry.getLong();
      this.commands = entry.getInt();
      if (commands < 0 || commands > entry.remaining() / BYTES_PER_COMMAND) {
        throw new UnreadableException(
            "a log entry of " + bytes.length + " bytes cannot have " + commands + " commands");
      }
    }

    public long logMillis() {
      return logMillis;
    }

    public long wallMillis() {
      return wallMillis;
    }

    public int commandCount() {
      return commands;
    }

    /**
     * Moves to the next command, the first one at first.
     *
     * @throws UnreadableException when the entry ends before the command does
     */
    public void nextCommand() {
      entry.position(entry.position() + length);
      length = entry.remaining() < BYTES_PER_COMMAND ? -1 : entry.getInt();
      offset = entry.position();
      if (length < 0 || length > entry.remaining()) {
        throw new UnreadableException("a log entry ends within a command, at byte " + offset);
      }
    }

    public byte[] bytes() {
      return bytes;
    }

    public int offset() {
      return offset;
    }

    public int length() {
      return length;
    }
  }
}
