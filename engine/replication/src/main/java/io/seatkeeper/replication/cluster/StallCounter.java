package io.seatkeeper.replication.cluster;

/**
 * Counts for how many looks in a row something has stood at the same place although there was more
 * to do. Looks are counted and not time: a process that was paused has only missed looks.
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
