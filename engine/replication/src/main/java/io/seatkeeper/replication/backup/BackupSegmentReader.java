package io.seatkeeper.replication.backup;

import io.seatkeeper.replication.backup.BackupSegment.Entry;
import io.seatkeeper.replication.entry.EntryFormat;
import io.seatkeeper.replication.snapshot.SnapshotId;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Reads the intact entries of a {@link BackupSegment}, also those after damage. Only an incomplete
 * last entry is a torn write: anything else that fails its checksum is damage.
 */
final class BackupSegmentReader implements Closeable {
  private static final int PREFIX_BYTES = 8 + BackupSegment.PLACE_BYTES;
  private static final int MAX_ENTRY_BYTES = 64 * 1024 * 1024;

  private final InputStream in;
  private final Kind kind;

  /** Fixed when the file is opened, because its node may be appending to it. */
  private long remaining;

  private boolean skippedDamage;
  private boolean torn;

  enum Kind {
    PLAIN,
    ENCRYPTED,
    /** The header is damaged, or of another history. */
    UNKNOWN
  }

  BackupSegmentReader(Path file, long incarnation) throws IOException {
    this(file, incarnation, Long.MAX_VALUE);
  }

  /** Reads no more than the file's first bytes. */
  BackupSegmentReader(Path file, long incarnation, long maxBytes) throws IOException {
    remaining = Math.min(Files.size(file), maxBytes) - BackupSegment.HEAD_BYTES;
    in = new BufferedInputStream(Files.newInputStream(file), BackupSegment.BUFFER_BYTES);
    byte[] head;
    try {
      head = in.readNBytes(BackupSegment.HEAD_BYTES);
    } catch (IOException e) {
      in.close();
      throw e;
    }
    if (remaining < 0 || Arrays.equals(head, BackupSegment.fileHeader(false, incarnation))) {
      kind = Kind.PLAIN;
    } else {
      kind =
          Arrays.equals(head, BackupSegment.fileHeader(true, incarnation))
              ? Kind.ENCRYPTED
              : Kind.UNKNOWN;
    }
  }

  Kind kind() {
    return kind;
  }

  /** Whether the last call of {@link #nextEntry} passed over damaged bytes. */
  boolean skippedDamage() {
    return skippedDamage;
  }

  /** The next intact entry, which is a batch in an encrypted file; null at the end. */
  @Nullable Entry nextEntry() throws IOException {
    skippedDamage = false;
    for (boolean first = true; remaining >= PREFIX_BYTES; first = false) {
      in.mark(PREFIX_BYTES + MAX_ENTRY_BYTES);
      Entry entry = read();
      if (entry != null) {
        skippedDamage = !first;
        remaining -= PREFIX_BYTES + entry.bytes().length;
        return entry;
      }
      skippedDamage |= first && !torn;
      in.reset();
      in.skipNBytes(1);
      remaining--;
    }
    return null;
  }

  /** The last entry before any damage, of which an encrypted file shows only the stamp. */
  @Nullable Entry lastIntactEntry() throws IOException {
    Entry last = null;
    for (Entry entry = nextEntry();
        entry != null && !skippedDamage && kind != Kind.UNKNOWN;
        entry = nextEntry()) {
      last = entry;
    }
    return last == null || kind == Kind.PLAIN
        ? last
        : new Entry(last.position(), Arrays.copyOf(last.bytes(), EntryFormat.HEADER_BYTES));
  }

  /** The entry at the current position; null if there is none. */
  private @Nullable Entry read() throws IOException {
    torn = false;
    ByteBuffer prefix = ByteBuffer.wrap(readBytes(PREFIX_BYTES));
    long length = (long) prefix.getInt() - BackupSegment.PLACE_BYTES;
    int checksum = prefix.getInt();
    long term = prefix.getLong();
    long index = prefix.getLong();
    // Implausible numbers keep the search through damaged bytes from computing checksums.
    if (length < 0 || length > MAX_ENTRY_BYTES || term >>> 32 != 0 || index >>> 40 != 0) {
      return null;
    }
    byte[] bytes = readBytes((int) Math.min(length, remaining - PREFIX_BYTES));
    byte[] place = Arrays.copyOfRange(prefix.array(), 8, PREFIX_BYTES);
    boolean matches = BackupSegment.checksum(place, bytes) == checksum;
    // If the rest of the file matches, the entry is complete and its length is damaged.
    torn = bytes.length < length && !matches;
    return bytes.length == length && matches ? new Entry(new SnapshotId(term, index), bytes) : null;
  }

  private byte[] readBytes(int count) throws IOException {
    byte[] bytes = new byte[count];
    if (in.readNBytes(bytes, 0, count) < count) {
      throw new EOFException("it was truncated while it was read");
    }
    return bytes;
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
