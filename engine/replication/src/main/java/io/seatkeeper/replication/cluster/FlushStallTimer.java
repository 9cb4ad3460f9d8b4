package io.seatkeeper.replication.cluster;

import java.util.concurrent.TimeUnit;

/** Measures, from check to check, how long a log with pending writes has gone without a flush. */
final class FlushStallTimer {
  private long flushedIndex = Long.MIN_VALUE;
  private long sinceNanos;

  /**
   * Records one check of the log.
   *
   * @param flushIndex the last index on disk
   * @param appendIndex the last index appended
   * @return the length of the current stall; 0 if no write is pending
   */
  long stalledMillis(long flushIndex, long appendIndex, long nowNanos) {
    if (flushIndex != flushedIndex || flushIndex >= appendIndex) {
      flushedIndex = flushIndex;
      sinceNanos = nowNanos;
    }
    return TimeUnit.NANOSECONDS.toMillis(nowNanos - sinceNanos);
  }
}
