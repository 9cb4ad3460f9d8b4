package io.seatkeeper.replication.cluster;

import java.util.concurrent.TimeUnit;

/** Measures, from check to check, how long a log with pending writes has gone without a flush. */
final class FlushStallTimer {
  private long flushedIndex = Long.MIN_VALUE;
  private long sinceNanos;

  /**
   * A look at the log.
   *
   * @param flushed the entry written last to the disk
   * @param appended the entry handed last to the log
   * @return for how long the disk has stood still; 0 where nothing waits for it
   */
  long stillMillis(long flushed, long appended, long nowNanos) {
    if (flushed != flushedIndex || flushed >= appended) {
      flushedIndex = flushed;
      sinceNanos = nowNanos;
    }
    return TimeUnit.NANOSECONDS.toMillis(nowNanos - sinceNanos);
  }
}
