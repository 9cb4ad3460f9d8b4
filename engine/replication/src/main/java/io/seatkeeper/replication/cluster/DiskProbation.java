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
  private static final long LONGEST_NANOS = Duration.ofMinutes(5).toNanos();

  private long trialNanos;
  private long steadySinceNanos;

  synchronized void stoodStill(long nowNanos) {
    steadySinceNanos = nowNanos;
  }

  /** Records a loss of leadership to a stall. Simultaneous losses in several logs count once. */
  synchronized void failed(long nowNanos) {
    if (isGiven(nowNanos)) {
      trialNanos = trialNanos == 0 ? FIRST_NANOS : Math.min(2 * trialNanos, LONGEST_NANOS);
    }
    steadySinceNanos = nowNanos;
  }

  synchronized boolean isGiven(long nowNanos) {
    return trialNanos == 0 || nowNanos - steadySinceNanos >= trialNanos;
  }
}
