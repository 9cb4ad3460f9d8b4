package io.seatkeeper.replication.cluster;

import java.time.Duration;

/**
 * Decides when a node may lead again after a disk stall cost it its leaderships: once the disk has
 * been stable for a period that doubles with each recurrence.
 */
final class DiskProbation {
  /** A stall of this length restarts the probation period. */
  static final long STEADY_MILLIS = 500;

  private static final long FIRST_NANOS = Duration.ofSeconds(10).toNanos();
  private static final long MAX_NANOS = Duration.ofMinutes(5).toNanos();

  private long probationNanos;
  private long steadySinceNanos;

  synchronized void recordStall(long nowNanos) {
    steadySinceNanos = nowNanos;
  }

  /** Records a loss of leadership to a stall. Simultaneous losses in several logs count once. */
  synchronized void recordFailure(long nowNanos) {
    if (isTrusted(nowNanos)) {
      probationNanos = probationNanos == 0 ? FIRST_NANOS : Math.min(2 * probationNanos, MAX_NANOS);
    }
    steadySinceNanos = nowNanos;
  }

  synchronized boolean isTrusted(long nowNanos) {
    return probationNanos == 0 || nowNanos - steadySinceNanos >= probationNanos;
  }
}
