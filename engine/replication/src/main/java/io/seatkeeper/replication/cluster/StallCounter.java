package io.seatkeeper.replication.cluster;

/**
 * Counts consecutive checks that found no progress despite pending work. It counts checks rather
 * than time, so that a paused process merely misses checks.
 */
final class StallCounter {
  private final long maxChecks;
  private long position = Long.MIN_VALUE;
  private long checks;

  StallCounter(long maxChecks) {
    this.maxChecks = Math.max(1, maxChecks);
  }

  /**
   * Records one check.
   *
   * @param newPosition the current position
   * @param waiting whether work is pending
   * @return whether the stall has exceeded the limit
   */
  boolean checkStalled(long newPosition, boolean waiting) {
    if (!waiting || newPosition != position) {
      position = newPosition;
      checks = 0;
      return false;
    }
    checks++;
    return checks >= maxChecks;
  }
}
