package io.seatkeeper.replication.backup;

import java.util.Comparator;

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
  LogPosition after(BackupSegment.Entry entry) {
    return new LogPosition(
        entry.place().term(),
        entry.place().index(),
        entry.wallMillis() == 0 ? wallMillis : entry.wallMillis());
  }
}
