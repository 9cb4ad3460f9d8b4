package io.seatkeeper.replication.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Reads a stopped node's log entry by entry, without modifying it. */
public final class StoredLog {
  private StoredLog() {}

  @FunctionalInterface
  public interface EntryVisitor {
    /** An entry, as the bytes that the Raft library wrote. */
    void visit(byte[] entry) throws IOException;
  }

  /**
   * Visits every entry that a starting node would keep, from an index on, the oldest first.
   *
   * @throws StorageException naming file, byte and index of the corruption
   */
  public static void read(Path log, long from, EntryVisitor visitor) throws IOException {
    LogVerifier.verify(log);
    for (LogVerifier.Segment segment : LogVerifier.segments(log)) {
      if (!segment.isOpen() && segment.end() < from) {
        continue;
      }
      LogEntryScanner scanner = new LogEntryScanner(Files.readAllBytes(segment.file()));
      for (long index = segment.start();
          scanner.hasHeader()
              && (scanner.nextEntry(index) || scanner.nextEntryWithByteRestored(index));
          index++) {
        if (index >= from) {
          visitor.visit(scanner.content());
        }
      }
    }
  }

  /** The index of the first entry; 0 where there is none. */
  public static long firstIndex(Path log) throws IOException {
    List<LogVerifier.Segment> segments = LogVerifier.segments(log);
    return segments.isEmpty() ? 0 : segments.getFirst().start();
  }
}
