package io.seatkeeper.replication.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.seatkeeper.replication.entry.EntryFormat;
import io.seatkeeper.replication.snapshot.SnapshotId;
import io.seatkeeper.replication.storage.DurableFiles;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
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
 *
 * <p>An encrypted file begins with "SKCOPY02", and has one entry for each batch of entries. That
 * has the term, the index and the {@linkplain Entry#timestampBytes stamp} of the batch's last
 * entry, then the whole batch as an age file. So a node can continue a backup that it cannot
 * decrypt.
 */
final class BackupSegment {
  static final int HEAD_BYTES = 16;
  static final int PLACE_BYTES = 16;
  static final int BUFFER_BYTES = 256 * 1024;

  private static final byte[] MAGIC = "SKCOPY01".getBytes(US_ASCII);
  private static final byte[] ENCRYPTED = "SKCOPY02".getBytes(US_ASCII);

  private BackupSegment() {}

  /**
   * A backed-up entry.
   *
   * @param bytes empty for an entry without commands
   */
  @SuppressWarnings("ArrayRecordComponent") // compared by nobody
  record Entry(SnapshotId position, byte[] bytes) {
    /** The wall time it was stamped with; 0 where it has no commands. */
    long wallMillis() {
      return bytes.length == 0 ? 0 : new EntryFormat.Reader(bytes).wallMillis();
    }

    /** Its timestamps as an entry without commands: enough to recognise it, and not secret. */
    byte[] timestampBytes() {
      long logMillis = bytes.length == 0 ? 0 : new EntryFormat.Reader(bytes).logMillis();
      return EntryFormat.write(logMillis, wallMillis(), List.of());
    }
  }

  /** Signs bytes before they are appended to a file. */
  @FunctionalInterface
  interface Signer {
    void sign(long offset, byte[] bytes) throws IOException;
  }

  /** Writes a new file, in place of one that has the name. Only {@link #force} writes to it. */
  static final class Writer implements Closeable {
    private final Path file;
    private final FileChannel channel;
    private final Signer signer;
    private final BackupEncryption encryption;
    private final ByteArrayOutputStream batch = new ByteArrayOutputStream();
    private ByteArrayOutputStream unwritten = new ByteArrayOutputStream();
    private @Nullable Entry lastOfBatch;
    private long size;

    Writer(Path file, long incarnation, BackupEncryption encryption, Signer signer)
        throws IOException {
      this.signer = signer;
      this.file = file;
      this.encryption = encryption;
      this.channel =
          FileChannel.open(
              file,
              StandardOpenOption.CREATE,
              StandardOpenOption.TRUNCATE_EXISTING,
              StandardOpenOption.WRITE);
      unwritten.writeBytes(fileHeader(encryption.isEnabled(), incarnation));
    }

    void add(Entry entry) {
      if (encryption.isEnabled()) {
        batch.writeBytes(entryHeader(entry));
        batch.writeBytes(entry.bytes());
        lastOfBatch = entry;
      } else {
        write(entry);
      }
    }

    private void write(Entry entry) {
      unwritten.writeBytes(entryHeader(entry));
      unwritten.writeBytes(entry.bytes());
    }

    /** Makes everything durable that was added. */
    void force() throws IOException {
      Entry last = lastOfBatch;
      if (last != null) {
        ByteArrayOutputStream buffer = new ByteArrayOutputStream();
        buffer.writeBytes(last.timestampBytes());
        buffer.writeBytes(encryption.encrypt(batch.toByteArray()));
        write(new Entry(last.position(), buffer.toByteArray()));
        batch.reset();
        lastOfBatch = null;
      }
      byte[] bytes = unwritten.toByteArray();
      unwritten = new ByteArrayOutputStream();
      signer.sign(size, bytes);
      // In pieces, because the JDK keeps a native buffer as large as the largest write.
      for (int i = 0; i < bytes.length; i += BUFFER_BYTES) {
        DurableFiles.writeFully(
            channel, ByteBuffer.wrap(bytes, i, Math.min(BUFFER_BYTES, bytes.length - i)));
      }
      size += bytes.length;
      channel.force(true);
    }

    long size() {
      return size;
    }

    /** Whether the file is still what was written: another disk may be mounted in its place. */
    boolean isFileUnchanged() {
      return file.toFile().length() == size;
    }

    @Override
    public void close() throws IOException {
      channel.close();
    }
  }

  @FunctionalInterface
  interface BatchDecryption {
    void decrypt(byte[] batch) throws IOException;
  }

  static boolean isEncrypted(Path file) throws IOException {
    byte[] head = fileHeader(file);
    return head.length == HEAD_BYTES
        && Arrays.equals(ENCRYPTED, Arrays.copyOf(head, ENCRYPTED.length));
  }

  /** Writes the head of a plain file, and has each batch of an encrypted one appended to it. */
  static void decrypt(Path file, OutputStream out, BatchDecryption batches) throws IOException {
    long incarnation = incarnationOf(file);
    out.write(fileHeader(false, incarnation));
    try (BackupSegmentReader reader = new BackupSegmentReader(file, incarnation)) {
      while (true) {
        Entry batch = reader.nextEntry();
        if (reader.skippedDamage()) {
          // An invalid entry, so that the copy is damaged in the same place.
          out.write(new byte[8 + PLACE_BYTES]);
        }
        if (batch == null) {
          return;
        }
        batches.decrypt(
            Arrays.copyOfRange(batch.bytes(), EntryFormat.HEADER_BYTES, batch.bytes().length));
      }
    }
  }

  /** The incarnation in a file's header, which must be complete. */
  static long incarnationOf(Path file) throws IOException {
    return ByteBuffer.wrap(fileHeader(file)).getLong(MAGIC.length);
  }

  private static byte[] fileHeader(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return in.readNBytes(HEAD_BYTES);
    }
  }

  static byte[] fileHeader(boolean encrypted, long incarnation) {
    return ByteBuffer.allocate(HEAD_BYTES)
        .put(encrypted ? ENCRYPTED : MAGIC)
        .putLong(incarnation)
        .array();
  }

  /** An entry's header: length, checksum, term and index. */
  private static byte[] entryHeader(Entry entry) {
    byte[] place =
        ByteBuffer.allocate(PLACE_BYTES)
            .putLong(entry.position().term())
            .putLong(entry.position().index())
            .array();
    return ByteBuffer.allocate(8 + PLACE_BYTES)
        .putInt(PLACE_BYTES + entry.bytes().length)
        .putInt(checksum(place, entry.bytes()))
        .put(place)
        .array();
  }

  static int checksum(byte[] place, byte[] bytes) {
    CRC32C checksum = new CRC32C();
    checksum.update(place);
    checksum.update(bytes);
    return (int) checksum.getValue();
  }
}
