package io.seatkeeper.replication.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.seatkeeper.replication.entry.EntryFormat;
import io.seatkeeper.replication.snapshot.SnapshotId;
import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.replication.storage.StorageException;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A file of backed-up log entries.
 *
 * <pre>
 * "SKCOPY01"                                   8 bytes
 * the incarnation of the log                   8 bytes
 * for each entry: length, CRC32C of the rest   4 + 4 bytes
 *                 term, index                  8 + 8 bytes
 *                 its bytes; none where it has no commands
 * </pre>
 *
 * <p>It ends with the last complete entry: a writer that could not finish an entry continues in a
 * new file.
 */
final class BackupSegment {
  private static final byte[] MAGIC = "SKCOPY01".getBytes(US_ASCII);
  private static final int PLACE_BYTES = 16;
  private static final int BUFFER_BYTES = 256 * 1024;
  private static final int LARGEST_ENTRY_BYTES = 64 * 1024 * 1024;

  private BackupSegment() {}

  /**
   * An entry as it was copied.
   *
   * @param bytes its commands; none where it has none
   */
  @SuppressWarnings("ArrayRecordComponent") // compared by nobody
  record Entry(SnapshotId place, byte[] bytes) {
    /** The wall time it was stamped with; 0 where it has no commands. */
    long wallMillis() {
      return bytes.length == 0 ? 0 : new EntryFormat.Reader(bytes).wallMillis();
    }
  }

  /** Writes a new file, in place of one that has the name. */
  static final class Writer implements Closeable {
    private final Path file;
    private final FileChannel channel;
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
    private long size;

    Writer(Path file, long incarnation) throws IOException {
      this.file = file;
      this.channel =
          FileChannel.open(
              file,
              StandardOpenOption.CREATE,
              StandardOpenOption.TRUNCATE_EXISTING,
              StandardOpenOption.WRITE);
      put(ByteBuffer.allocate(MAGIC.length + 8).put(MAGIC).putLong(incarnation).flip());
    }

    void add(Entry entry) throws IOException {
      byte[] bytes = entry.bytes();
      ByteBuffer place =
          ByteBuffer.allocate(PLACE_BYTES)
              .putLong(entry.place().term())
              .putLong(entry.place().index());
      put(
          ByteBuffer.allocate(8)
              .putInt(PLACE_BYTES + bytes.length)
              .putInt(checksum(place.array(), bytes))
              .flip());
      put(place.flip());
      put(ByteBuffer.wrap(bytes));
    }

    private void put(ByteBuffer bytes) throws IOException {
      size += bytes.remaining();
      if (bytes.remaining() > buffer.remaining()) {
        empty();
      }
      if (bytes.remaining() > buffer.remaining()) {
        DurableFiles.writeFully(channel, bytes);
      } else {
        buffer.put(bytes);
      }
    }

    private void empty() throws IOException {
      DurableFiles.writeFully(channel, buffer.flip());
      buffer.clear();
    }

    /** Makes everything durable that was added. */
    void force() throws IOException {
      empty();
      channel.force(true);
    }

    long size() {
      return size;
    }

    /** Whether the file is still what was written: another disk may be mounted in its place. */
    boolean isThere() {
      return file.toFile().length() == size;
    }

    @Override
    public void close() throws IOException {
      channel.close();
    }
  }

  /** Reads a file up to the last entry that is whole. */
  static final class Reader implements Closeable {
    private final DataInputStream in;
    private boolean ended;

    /**
     * Opens a file.
     *
     * @throws StorageException when it is of another history
     */
    Reader(Path file, long incarnation) throws IOException {
      this.in =
          new DataInputStream(new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES));
      byte[] magic = in.readNBytes(MAGIC.length);
      byte[] written = in.readNBytes(8);
      ended = written.length < 8;
      if (!ended
          && (!Arrays.equals(magic, MAGIC) || ByteBuffer.wrap(written).getLong() != incarnation)) {
        in.close();
        throw new StorageException(
            file
                + " does not belong here: it is from another history, or is not part of a backup.");
      }
    }

    /** The next entry; null after the last. */
    @Nullable Entry next() throws IOException {
      if (ended) {
        return null;
      }
      try {
        int length = in.readInt();
        int checksum = in.readInt();
        if (length >= PLACE_BYTES && length <= LARGEST_ENTRY_BYTES) {
          byte[] place = new byte[PLACE_BYTES];
          in.readFully(place);
          byte[] bytes = new byte[length - PLACE_BYTES];
          in.readFully(bytes);
          if (checksum(place, bytes) == checksum) {
            ByteBuffer numbers = ByteBuffer.wrap(place);
            return new Entry(new SnapshotId(numbers.getLong(), numbers.getLong()), bytes);
          }
        }
      } catch (EOFException _) {
        // The last one was cut short.
      }
      ended = true;
      return null;
    }

    @Override
    public void close() throws IOException {
      in.close();
    }
  }

  private static int checksum(byte[] place, byte[] bytes) {
    CRC32C checksum = new CRC32C();
    checksum.update(place);
    checksum.update(bytes);
    return (int) checksum.getValue();
  }
}
