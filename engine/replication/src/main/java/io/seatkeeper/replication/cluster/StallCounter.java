package io.seatkeeper.replication.cluster;

/**
 * Counts consecutive checks that found no progress despite pending work. It counts checks rather
 * than time, so that a paused process merely misses checks.
 */
final class StallCounter {
  private final long mostLooks;
  private long place = Long.MIN_VALUE;
  private long looks;

  StallCounter(long mostLooks) {
    this.mostLooks = Math.max(1, mostLooks);
  }

  /**
   * Records one check.
   *
   * @param newPlace the current position
   * @param waiting whether work is pending
   * @return whether the stall has exceeded the limit
   */
  boolean isTooLong(long newPlace, boolean waiting) {
    if (!waiting || newPlace != place) {
      place = newPlace;
      looks = 0;
      return false;
    }
    looks++;
    return looks >= mostLooks;
  }
}
