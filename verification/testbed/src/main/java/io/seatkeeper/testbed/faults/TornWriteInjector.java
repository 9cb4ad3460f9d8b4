package io.seatkeeper.testbed.faults;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Simulates a torn write after a power cut at the tail of a stopped node's log: the last complete
 * entry is followed by one whose sectors reached the disk only in part.
 *
 * <p>Such an entry was never acknowledged, because a node acknowledges an entry only after the disk
 * has confirmed all of it. Earlier entries are left unchanged.
 */
public final class TornWriteInjector {
  private static final byte[] HEADER = "RaftLog1".getBytes(US_ASCII);
  private static final String OPEN = "log_inprogress_";
  private static final int SECTOR_BYTES = 512;
  private static final int CHECKSUM_BYTES = 4;
  private static final int MIN_BYTES = 3 * SECTOR_BYTES;
  private static final int MORE_BYTES = 8 * SECTOR_BYTES;
  private static final int TERM_TAG = 8;
  private static final int INDEX_TAG = 16;

  private final Path file;
  private final ByteBuffer bytes;
  private long term;
  private long next;

  private TornWriteInjector(Path file, byte[] bytes) {
    this.file = file;
    this.bytes = ByteBuffer.wrap(bytes);
  }

  /** A torn entry: its offset, its full length, and the bytes that reached the disk. */
  public record TornEntry(Path file, long position, int length, int written) {}

  /**
   * Tears the end of one of a node's logs.
   *
   * @param data the data directory of a node that does not run
   * @return what was torn; nothing when no log is being written
   */
  public static Optional<TornEntry> tear(Path data, RandomGenerator random) throws IOException {
    List<Path> logs;
    try (Stream<Path> files = Files.walk(data)) {
      logs =
          files
              .filter(file -> String.valueOf(file.getFileName()).startsWith(OPEN))
              .sorted()
              .toList();
    }
    if (logs.isEmpty()) {
      return Optional.empty();
    }
    Path file = logs.get(random.nextInt(logs.size()));
    TornWriteInjector injector = new TornWriteInjector(file, Files.readAllBytes(file));
    return injector.findEnd() ? Optional.of(injector.tear(random)) : Optional.empty();
  }

  /** Steps over the entries: length, content, checksum. False when it is no log yet. */
  private boolean findEnd() {
    if (bytes.capacity() < HEADER.length
        || !Arrays.equals(bytes.array(), 0, HEADER.length, HEADER, 0, HEADER.length)) {
      return false;
    }
    bytes.position(HEADER.length);
    next = Long.parseLong(String.valueOf(file.getFileName()).substring(OPEN.length()));
    while (bytes.hasRemaining() && bytes.get(bytes.position()) != 0) {
      int start = bytes.position();
      long length = readVarint();
      if (length + CHECKSUM_BYTES > bytes.remaining()) {
        bytes.position(start);
        return false;
      }
      int end = bytes.position() + (int) length + CHECKSUM_BYTES;
      if (bytes.get() == TERM_TAG) {
        term = readVarint();
      }
      bytes.position(end);
      next++;
    }
    return true;
  }

  private long readVarint() {
    long number = 0;
    for (int shift = 0; shift < Long.SIZE && bytes.hasRemaining(); shift += 7) {
      byte part = bytes.get();
      number |= (long) (part & 0x7f) << shift;
      if (part >= 0) {
        return number;
      }
    }
    return number;
  }

  /** Writes some sectors of the next entry, not all of them. */
  private TornEntry tear(RandomGenerator random) throws IOException {
    long position = bytes.position();
    byte[] entry = randomEntry(random);
    int sectors =
        (int) ((position + entry.length - 1) / SECTOR_BYTES - position / SECTOR_BYTES) + 1;
    int missingSector = random.nextInt(sectors);
    int certain = (missingSector + 1 + random.nextInt(sectors - 1)) % sectors;
    int total = 0;
    try (RandomAccessFile log = new RandomAccessFile(file.toFile(), "rw")) {
      log.setLength(Math.max(log.length(), position + entry.length));
      int from = 0;
      for (int sector = 0; sector < sectors; sector++) {
        long place = position + from;
        int to = (int) Math.min(entry.length, from + SECTOR_BYTES - place % SECTOR_BYTES);
        if (sector == certain || (sector != missingSector && random.nextBoolean())) {
          log.seek(place);
          log.write(entry, from, to - from);
          total += to - from;
        }
        from = to;
      }
      log.getChannel().force(true);
    }
    return new TornEntry(file, position, entry.length, total);
  }

  /** The next entry as the Raft library would write it, with any content. */
  private byte[] randomEntry(RandomGenerator random) {
    byte[] content = new byte[MIN_BYTES + random.nextInt(MORE_BYTES)];
    random.nextBytes(content);
    ByteArrayOutputStream head = new ByteArrayOutputStream();
    head.write(TERM_TAG);
    writeVarint(head, term);
    head.write(INDEX_TAG);
    writeVarint(head, next);
    System.arraycopy(head.toByteArray(), 0, content, 0, head.size());
    ByteArrayOutputStream entry = new ByteArrayOutputStream();
    writeVarint(entry, content.length);
    entry.writeBytes(content);
    CRC32C checksum = new CRC32C();
    checksum.update(entry.toByteArray());
    entry.writeBytes(ByteBuffer.allocate(CHECKSUM_BYTES).putInt((int) checksum.getValue()).array());
    return entry.toByteArray();
  }

  private static void writeVarint(ByteArrayOutputStream output, long number) {
    long left = number;
    while ((left & ~0x7fL) != 0) {
      output.write((int) ((left & 0x7f) | 0x80));
      left >>>= 7;
    }
    output.write((int) left);
  }
}
