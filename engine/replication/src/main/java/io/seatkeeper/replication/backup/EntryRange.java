package io.seatkeeper.replication.backup;

import io.seatkeeper.replication.backup.BackupSegment.Entry;
import io.seatkeeper.replication.storage.StorageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;

/** Consecutive intact entries in one file of a backup. */
record EntryRange(Path file, long incarnation, LogPosition first, LogPosition last) {
  /**
   * An entry's position in a log. The time tells two histories apart where a rolled-back node has
   * reused terms and indexes.
   *
   * @param wallMillis the latest wall time up to this entry; 0 if there is none yet
   */
  record LogPosition(long term, long index, long wallMillis) {
    static final LogPosition START = new LogPosition(0, -1, 0);

    static final Comparator<LogPosition> ORDER =
        Comparator.comparingLong(LogPosition::wallMillis).thenComparingLong(LogPosition::index);

    /** The position of a later entry. */
    LogPosition advanceTo(BackupSegment.Entry entry) {
      return new LogPosition(
          entry.position().term(),
          entry.position().index(),
          entry.wallMillis() == 0 ? wallMillis : entry.wallMillis());
    }
  }

  boolean contains(long index) {
    return first.index() <= index && index <= last.index();
  }

  /**
   * Visits the entries from an index on; returns false if the visitor stopped early.
   *
   * @throws StorageException when the file no longer has them
   */
  boolean forEachEntry(long from, BackedUpLog.EntryVisitor visitor)
      throws IOException, InterruptedException {
    try (BackupSegmentReader reader = new BackupSegmentReader(file, incarnation)) {
      for (long next = from; next <= last.index(); ) {
        Entry entry = reader.nextEntry();
        if (entry == null) {
          throw new StorageException(file + " changed while it was read. Try again.");
        }
        if (entry.position().index() == next) {
          next++;
          if (!visitor.visit(entry)) {
            return false;
          }
        }
      }
    }
    return true;
  }

  LogPosition positionOf(long index) throws IOException, InterruptedException {
    LogPosition[] position = {first};
    forEachEntry(
        first.index(),
        entry -> {
          position[0] = position[0].advanceTo(entry);
          return entry.position().index() < index;
        });
    return position[0];
  }
}
