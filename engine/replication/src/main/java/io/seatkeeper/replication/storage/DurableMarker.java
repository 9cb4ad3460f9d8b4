package io.seatkeeper.replication.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The file that records the index up to which the log was durable: a log that ends earlier has lost
 * entries.
 *
 * <p>It is recreated each time and records its own identity on the file system. A mismatch means
 * that it was restored from a copy, and its log with it, even if the old files were overwritten.
 * The index is stored twice, so that one survives a torn write.
 */
public final class DurableMarker {
  private static final long MAGIC = 0x534b4d41524b3031L;
  private static final int SLOT_BYTES = 28;
  private static final int SLOT_DISTANCE = 4096;
  private static final long PLACE_MAGIC = 0x534b504c41433031L;
  private static final int PLACE_AT = 512;

  private final Path file;
  private final boolean copied;
  private long sequence;
  private long index;

  /** Whether this process has written the file. */
  private boolean own;

  private boolean disowned;

  private DurableMarker(Path file, boolean copied, long sequence, long index) {
    this.file = file;
    this.copied = copied;
    this.sequence = sequence;
    this.index = index;
  }

  static DurableMarker create(Path file, long index) throws IOException {
    DurableMarker marker = new DurableMarker(file, false, 0, index);
    marker.renew();
    return marker;
  }

  /**
   * Opens the file.
   *
   * @throws StorageException when it is not there or neither slot can be read
   */
  static DurableMarker open(Path file) throws IOException {
    if (!Files.exists(file)) {
      throw StorageException.dataLoss(
          file + " is missing: the log next to it cannot be checked for completeness.");
    }
    long bestSequence = -1;
    long bestIndex = -1;
    boolean copied;
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      for (int slot = 0; slot < 2; slot++) {
        ByteBuffer bytes = read(channel, slot * SLOT_DISTANCE, MAGIC);
        if (bytes != null && bytes.getLong(8) > bestSequence) {
          bestSequence = bytes.getLong(8);
          bestIndex = bytes.getLong(16);
        }
      }
      // Builds that did not know of places leave the one that is there, and rewrite the slots.
      ByteBuffer place = read(channel, PLACE_AT, PLACE_MAGIC);
      copied =
          place != null && !new FileIdentity(place.getLong(8), place.getLong(16)).matches(file);
    }
    if (bestSequence < 0) {
      throw StorageException.dataLoss(
          file + " is damaged at byte 0: neither of its slots can be read.");
    }
    return new DurableMarker(file, copied, bestSequence, bestIndex);
  }

  /** Reads the slot at an offset; null if it is invalid. */
  private static @Nullable ByteBuffer read(FileChannel channel, int at, long magic)
      throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(SLOT_BYTES);
    while (bytes.hasRemaining() && channel.read(bytes, at + bytes.position()) >= 0) {
      // Until it is whole.
    }
    return !bytes.hasRemaining()
            && bytes.getInt(24) == checksum(bytes.array())
            && bytes.getLong(0) == magic
        ? bytes
        : null;
  }

  /** The index the log is known to have been durable up to. */
  public synchronized long index() {
    return index;
  }

  /** Grows with each renewal: a lower age than before is an earlier state of the whole disk. */
  synchronized long age() {
    return sequence;
  }

  /** Whether the file's recorded identity differs from its actual one. */
  boolean isCopied() {
    return copied;
  }

  /** Raises the index durably. Writes only if it is higher, or this process has not written yet. */
  public synchronized void advance(long durableIndex) throws IOException {
    if (durableIndex > index || !own) {
      index = Math.max(index, durableIndex);
      renew();
    }
  }

  /** Recreates the file, which makes all earlier copies stale. */
  public synchronized void renew() throws IOException {
    Path next = file.resolveSibling(file.getFileName() + ".next");
    sequence += 2;
    try {
      Files.deleteIfExists(next);
      writeNew(next);
      DurableFiles.rename(next, file);
    } catch (IOException noRoom) {
      if (!Files.exists(file)) {
        throw noRoom;
      }
      Files.deleteIfExists(next);
      overwrite();
    }
    own = true;
  }

  /** Marks the file as a copy permanently. */
  synchronized void markAsCopy() throws IOException {
    disowned = true;
    renew();
  }

  private void writeNew(Path next) throws IOException {
    try (FileChannel channel =
        FileChannel.open(next, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      FileIdentity place = disowned ? FileIdentity.NOWHERE : FileIdentity.ofNew(next);
      write(channel, PLACE_AT, encodeSlot(PLACE_MAGIC, place.inode(), place.birthNanos()));
      write(channel, 0, encodeSlot(MAGIC, sequence, index));
      write(channel, SLOT_DISTANCE, encodeSlot(MAGIC, sequence - 1, index));
      channel.force(true);
    }
  }

  /** Writes in place, which also works on a full disk. */
  private void overwrite() throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      write(channel, (sequence / 2 & 1) * SLOT_DISTANCE, encodeSlot(MAGIC, sequence, index));
      channel.force(false);
    }
  }

  private static ByteBuffer encodeSlot(long magic, long first, long second) {
    ByteBuffer bytes = ByteBuffer.allocate(SLOT_BYTES);
    bytes.putLong(magic).putLong(first).putLong(second);
    return bytes.putInt(checksum(bytes.array())).flip();
  }

  private static void write(FileChannel channel, long at, ByteBuffer bytes) throws IOException {
    long position = at;
    while (bytes.hasRemaining()) {
      position += channel.write(bytes, position);
    }
  }

  private static int checksum(byte[] slot) {
    CRC32C checksum = new CRC32C();
    checksum.update(slot, 0, 24);
    return (int) checksum.getValue();
  }
}
