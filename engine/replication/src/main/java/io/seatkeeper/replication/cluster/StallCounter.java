package io.seatkeeper.replication.cluster;

/**
 * Counts consecutive checks that found no progress despite pending work. It counts checks rather
 * than time, so that a paused process merely misses checks.
 */
final class StallCounter {
  private final long mostLooks;
  private long place = Long.MIN_VALUE;
  private long looks;

  /** A standstill that is too long after so many looks. */
  StallCounter(long mostLooks) {
    this.mostLooks = Math.max(1, mostLooks);
  }

  /**
   * Looks once.
   *
   * @param newPlace where it stands now
   * @param waiting whether there is more to do
   * @return whether it has stood still for too long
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
