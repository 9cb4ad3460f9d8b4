package io.seatkeeper.replication.audit;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.replication.AuditDamagedException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * One file of an audit log: a header, then blocks, each hash-chained to the previous one.
 *
 * <pre>
 * "SKAUDIT1"                                   8 bytes
 * event, segment                               4 + 4 bytes
 * log index and event version before it        8 + 8 bytes
 * link of the block before the first           32 bytes
 * link over the header so far                  32 bytes
 * </pre>
 */
final class AuditSegment {
  static final int HEADER_BYTES = 96;

  /** As a length: the entire file. */
  static final long WHOLE = -1;

  private static final byte[] MAGIC = "SKAUDIT1".getBytes(US_ASCII);
  private static final String SUFFIX = ".segment";

  private AuditSegment() {}

  record Header(
      int event, int segment, long indexBefore, long versionBefore, HashChainLink previous) {
    ByteBuffer write() {
      ByteBuffer bytes = ByteBuffer.allocate(HEADER_BYTES);
      bytes.put(MAGIC).putInt(event).putInt(segment).putLong(indexBefore).putLong(versionBefore);
      previous.write(bytes);
      HashChainLink.START.nextLink(bytes.duplicate().flip()).write(bytes);
      return bytes.flip();
    }
  }

  static Path directory(Path root, int event) {
    return root.resolve(Integer.toString(event));
  }

  static Path file(Path root, int event, int segment) {
    // Without a formatter: a start asks this for every event there ever was.
    String number = Integer.toString(segment);
    return directory(root, event)
        .resolve("0".repeat(Math.max(0, 8 - number.length())) + number + SUFFIX);
  }

  /** The segment number of a file, or -1 when it is none. */
  static int numberOf(Path file) {
    String name = String.valueOf(file.getFileName());
    if (!name.matches("\\d{8}\\" + SUFFIX)) {
      return -1;
    }
    return Integer.parseInt(name.substring(0, 8));
  }

  /** Reads and checks a segment's header. */
  static Header readHeader(Path root, int event, int segment) throws IOException {
    Path file = file(root, event, segment);
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      return readHeader(file, read(file, channel, HEADER_BYTES), event, segment);
    } catch (NoSuchFileException e) {
      throw new AuditDamagedException(file + " is missing." + repairAdvice(root, event));
    }
  }

  private static Header readHeader(Path file, ByteBuffer bytes, int event, int segment) {
    if (bytes.remaining() < HEADER_BYTES) {
      throw new AuditDamagedException(
          file + " is damaged at byte " + bytes.remaining() + ": it is truncated.");
    }
    byte[] magic = new byte[MAGIC.length];
    bytes.get(magic);
    Header header =
        new Header(
            bytes.getInt(),
            bytes.getInt(),
            bytes.getLong(),
            bytes.getLong(),
            HashChainLink.read(bytes));
    HashChainLink link = HashChainLink.read(bytes);
    HashChainLink expected =
        HashChainLink.START.nextLink(
            bytes.duplicate().position(0).limit(HEADER_BYTES - HashChainLink.BYTES));
    if (!Arrays.equals(magic, MAGIC)
        || !link.equals(expected)
        || header.event() != event
        || header.segment() != segment) {
      throw new AuditDamagedException(file + " is damaged at byte 0: its header is corrupt.");
    }
    return header;
  }

  private static ByteBuffer read(Path file, FileChannel channel, long length) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(length));
    while (bytes.hasRemaining()) {
      if (channel.read(bytes) < 0) {
        throw new AuditDamagedException(
            file + " is damaged at byte " + bytes.position() + ": it is truncated.");
      }
    }
    return bytes.flip();
  }

  static String repairAdvice(Path root, int event) {
    Path directory = directory(root, event);
    return " Restore it from a backup, or rename the directory "
        + directory
        + " to "
        + directory.getFileName()
        + ".damaged to continue with a new audit log.";
  }

  /** Walks over a segment's blocks, verifying every link. */
  static final class BlockReader {
    private final Path file;
    private final Header header;
    private final ByteBuffer bytes;
    private HashChainLink link;

    /**
     * @param length how many bytes of the file count, or {@link #WHOLE}
     */
    BlockReader(Path root, int event, int segment, long length) throws IOException {
      this.file = file(root, event, segment);
      try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
        this.bytes = AuditSegment.read(file, channel, length == WHOLE ? channel.size() : length);
      } catch (NoSuchFileException e) {
        throw new AuditDamagedException(file + " is missing." + repairAdvice(root, event));
      }
      this.header = AuditSegment.readHeader(file, bytes, event, segment);
      this.link = header.previous();
    }

    Header header() {
      return header;
    }

    /** The link of the block that was read last. */
    HashChainLink lastLink() {
      return link;
    }

    /**
     * Skips to the last block that starts at or before a position, so that a reader of the newest
     * changes does not hash and decode the whole segment. {@link #nextBlock} verifies that block,
     * which proves that no later change was skipped.
     */
    void skipTo(long version, long index) {
      int target = bytes.position();
      for (int start = target;
          start < bytes.limit();
          start = blockEnd(start) + HashChainLink.BYTES) {
        if (!AuditBlock.startsAtOrBefore(blockBody(start), version, index)) {
          break;
        }
        target = start;
      }
      if (target != bytes.position()) {
        link = HashChainLink.read(bytes.position(target - HashChainLink.BYTES));
      }
    }

    /** The next block, or null after the last one. */
    @Nullable AuditBlock nextBlock() {
      int start = bytes.position();
      if (!bytes.hasRemaining()) {
        return null;
      }
      int end = blockEnd(start);
      HashChainLink expected = link.nextLink(bytes.duplicate().limit(end));
      HashChainLink storedLink = HashChainLink.read(bytes.duplicate().position(end));
      if (!storedLink.equals(expected)) {
        throw corruptionError(start);
      }
      AuditBlock block = read(start);
      bytes.position(end + HashChainLink.BYTES);
      link = storedLink;
      return block;
    }

    /** The offset of a block's link. */
    private int blockEnd(int start) {
      int remaining = bytes.limit() - start;
      int length = remaining < 4 ? -1 : bytes.getInt(start);
      if (length < 0 || length > remaining - 4 - HashChainLink.BYTES) {
        throw corruptionError(start);
      }
      return start + 4 + length;
    }

    private ByteBuffer blockBody(int start) {
      return bytes.duplicate().limit(blockEnd(start)).position(start + 4);
    }

    private AuditBlock read(int start) {
      try {
        return AuditBlock.read(blockBody(start));
      } catch (UnreadableException e) {
        throw new AuditDamagedException(
            file + " cannot be read at byte " + start + ": " + e.getMessage() + ".");
      }
    }

    private AuditDamagedException corruptionError(int place) {
      return new AuditDamagedException(
          file + " is damaged at byte " + place + ": a block is corrupt.");
    }
  }
}
