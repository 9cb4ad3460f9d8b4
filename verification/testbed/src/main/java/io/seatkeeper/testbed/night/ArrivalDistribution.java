package io.seatkeeper.testbed.night;

/**
 * The arrival times of a big on-sale: some people arrive during the hour before, most in the last
 * minutes, and some late. Times are relative to the opening of the waiting room.
 */
final class ArrivalDistribution {
  private static final double EARLY = 0.3;
  private static final double RUSH = 0.55;
  private static final double LATE = 1 - EARLY - RUSH;
  private static final double RUSH_SECONDS = 600;
  private static final double RUSH_GROWS_SECONDS = 150;
  private static final double LATE_FADES_SECONDS = 300;

  private final long people;
  private final double doorsSeconds;

  ArrivalDistribution(long people, long doorsMillis) {
    this.people = people;
    this.doorsSeconds = doorsMillis / 1000.0;
  }

  long arrivalsUntil(long millis) {
    double seconds = millis / 1000.0;
    double rushFrom = doorsSeconds - RUSH_SECONDS;
    double share = EARLY * Math.clamp(seconds / rushFrom, 0, 1);
    if (seconds > rushFrom) {
      double grown = Math.min(seconds, doorsSeconds) - rushFrom;
      share +=
          RUSH
              * Math.expm1(grown / RUSH_GROWS_SECONDS)
              / Math.expm1(RUSH_SECONDS / RUSH_GROWS_SECONDS);
    }
    if (seconds > doorsSeconds) {
      share += LATE * -Math.expm1((doorsSeconds - seconds) / LATE_FADES_SECONDS);
    }
    return (long) (people * share);
  }
}
