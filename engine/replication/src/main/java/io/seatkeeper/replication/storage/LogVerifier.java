package io.seatkeeper.replication.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a whole Raft log before it is opened, to report corruption with its offset and to reject a
 * log that has lost entries. Only an entry that was still being written when the node died is
 * truncated: it was never acknowledged.
 */
public final class LogVerifier {
  private static final Logger LOGGER = LoggerFactory.getLogger(LogVerifier.class);
  private static final Pattern CLOSED = Pattern.compile("log_(\\d+)-(\\d+)");
  private static final Pattern OPEN = Pattern.compile("log_inprogress_(\\d+)");

  /** Ratis's files with the term and vote, and with the log's members. */
  private static final List<String> VOTE_FILES = List.of("raft-meta", "raft-meta.conf");

  private final List<Segment> segments;
  private @Nullable TornTail tornTail;

  /** A file of a log; the open one has no end yet. */
  record Segment(Path file, long start, long end) {
    boolean isOpen() {
      return end < 0;
    }
  }

  /**
   * The extent of a verified log.
   *
   * @param first the first index; 0 when the log is empty
   * @param last the last index once the tail is repaired; one less than {@code first} when the log
   *     is empty
   * @param end where the log ends: file and byte
   * @param tornTail the first entry that is not whole, or null
   */
  public record VerifiedLog(long first, long last, String end, @Nullable TornTail tornTail) {}

  /**
   * Part of an entry that was being written when the node died.
   *
   * @param position where it begins
   */
  public record TornTail(Path file, long position) {
    /** Makes the log end with a whole entry, by completing this one or else by removing it. */
    public void repair() throws IOException {
      if (!complete()) {
        truncate();
      }
    }

    /**
     * An entry that lacks only one byte may as well have been acknowledged and then damaged.
     * Keeping it is right in both cases. Whichever of these writes a power cut loses, the next
     * start comes to the same log.
     */
    private boolean complete() throws IOException {
      byte[] bytes = Files.readAllBytes(file);
      LogEntryScanner scanner = new LogEntryScanner(bytes);
      List<Segment> segments = new ArrayList<>();
      addSegment(segments, file);
      long index = segments.getFirst().start();
      while (scanner.nextEntry(index) || scanner.nextEntryWithByteRestored(index)) {
        index++;
      }
      int start = Math.toIntExact(position);
      if (scanner.position() == start) {
        return false;
      }
      LOGGER.warn(
          "{} lacks one byte of the entry at {}; restoring it from the checksum.", file, position);
      try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
        // Part of a further entry may follow.
        channel.truncate(scanner.position());
        ByteBuffer entryBytes = ByteBuffer.wrap(bytes, start, scanner.position() - start);
        while (entryBytes.hasRemaining()) {
          channel.write(entryBytes, entryBytes.position());
        }
        channel.force(true);
      }
      return true;
    }

    private void truncate() throws IOException {
      LOGGER.warn(
          "{} ends at byte {} with a partial entry that was being written when the node died. It"
              + " was never acknowledged; truncating it.",
          file,
          position);
      try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
        channel.truncate(position);
        channel.force(true);
      }
    }
  }

  /**
   * Makes a whole log durable. A killed process or a failed write may have left entries and a vote
   * that are readable but not on disk, and the node is about to rely on them. Closed segments were
   * flushed before they were renamed.
   */
  public static void makeDurable(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return;
    }
    for (Segment segment : segments(directory)) {
      if (segment.isOpen()) {
        LogRewrite.rewrite(segment.file());
      } else {
        DurableFiles.syncFile(segment.file());
      }
    }
    for (String name : VOTE_FILES) {
      Path file = directory.resolve(name);
      if (Files.exists(file)) {
        LogRewrite.rewrite(file);
      }
    }
    DurableFiles.syncDirectory(directory);
  }

  /**
   * Durably deletes all segments, the oldest first, after a fetched snapshot has superseded them.
   * Keeps the vote.
   */
  public static void deleteSegments(Path directory) throws IOException {
    for (Segment segment : segments(directory)) {
      Files.delete(segment.file());
    }
    DurableFiles.syncDirectory(directory);
  }

  /** The first index of the oldest segment; {@link Long#MAX_VALUE} for none. */
  public static long oldestSegmentStart(Path directory) throws IOException {
    List<Segment> segments = segments(directory);
    return segments.isEmpty() ? Long.MAX_VALUE : segments.getFirst().start();
  }

  private LogVerifier(List<Segment> segments) {
    this.segments = segments;
  }

  /**
   * Verifies the log in a directory.
   *
   * @throws StorageException naming file, byte and index of the corruption
   */
  public static VerifiedLog verify(Path directory) throws IOException {
    return new LogVerifier(segments(directory)).verify();
  }

  /** The files of a log, the oldest first; none where there is no log. */
  static List<Segment> segments(Path directory) throws IOException {
    List<Segment> segments = new ArrayList<>();
    DurableFiles.list(directory).forEach(file -> addSegment(segments, file));
    segments.sort(Comparator.comparingLong(Segment::start));
    return segments;
  }

  private static void addSegment(List<Segment> segments, Path file) {
    String name = String.valueOf(file.getFileName());
    Matcher match = CLOSED.matcher(name);
    Matcher openMatch = OPEN.matcher(name);
    if (match.matches()) {
      segments.add(
          new Segment(file, Long.parseLong(match.group(1)), Long.parseLong(match.group(2))));
    } else if (openMatch.matches()) {
      segments.add(new Segment(file, Long.parseLong(openMatch.group(1)), -1));
    }
  }

  private VerifiedLog verify() throws IOException {
    if (segments.isEmpty()) {
      return new VerifiedLog(0, -1, "there is no log file", null);
    }
    long first = segments.getFirst().start();
    long next = first;
    String end = "";
    for (Segment segment : segments) {
      if (segment.start() != next) {
        throw StorageException.dataLoss(
            segment.file()
                + " begins at index "
                + segment.start()
                + ", but the log file before it ends at index "
                + (next - 1)
                + ": a log file is missing or duplicated.");
      }
      byte[] bytes = Files.readAllBytes(segment.file());
      LogEntryScanner scanner = new LogEntryScanner(bytes);
      next = scan(segment, scanner);
      end = segment.file() + " ends at byte " + scanner.position() + " with index " + (next - 1);
      if (!segment.isOpen() && next != segment.end() + 1) {
        throw StorageException.dataLoss(end + ", but should end with " + segment.end() + ".");
      }
    }
    return new VerifiedLog(first, next - 1, end, tornTail);
  }

  /** Steps over every entry of a segment and returns the index after the last one. */
  private long scan(Segment segment, LogEntryScanner scanner) {
    if (!scanner.hasHeader()) {
      if (segment.isOpen() && scanner.hasTornHeader()) {
        return segment.start();
      }
      throw StorageException.dataLoss(
          segment.file() + " is damaged at byte 0: it has no log header.");
    }
    long index = segment.start();
    while (true) {
      while (scanner.nextEntry(index)) {
        index++;
      }
      if (scanner.isAtEnd()) {
        return index;
      }
      if (tornTail == null) {
        tornTail = new TornTail(segment.file(), scanner.position());
      }
      if (!segment.isOpen() || !scanner.nextEntryWithByteRestored(index)) {
        requireTorn(segment, scanner, index);
        return index;
      }
      index++;
    }
  }

  private static void requireTorn(Segment segment, LogEntryScanner scanner, long index) {
    if (!segment.isOpen() || !scanner.isTorn(index)) {
      throw StorageException.dataLoss(
          segment.file()
              + " is damaged at byte "
              + scanner.position()
              + ": log entry "
              + index
              + " is corrupt.");
    }
  }
}
