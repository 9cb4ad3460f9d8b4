package io.seatkeeper.testbed.load;

/**
 * The policy for retrying a request with the same idempotency key: exponential backoff from {@code
 * firstMillis} to {@code longestMillis}, randomly shortened by up to half, until {@code
 * patienceMillis} have passed since the first attempt.
 */
record BuyerRetryPolicy(long firstMillis, long longestMillis, long patienceMillis) {
  /** Outlasts the restart of a node. */
  static final BuyerRetryPolicy PATIENT = new BuyerRetryPolicy(20, 1_000, 60_000);

  /** The event's page takes nobody for longer who names a longer time. */
  private static final long MAX_TOLD_MILLIS = 30_000;

  /** Whether time is left for a retry. */
  boolean allows(long elapsedMillis) {
    return elapsedMillis < patienceMillis;
  }

  /**
   * The pause before the next try.
   *
   * @param sends how often the request was sent so far, at least 1
   * @param askedMillis what the server asked for; 0 for nothing
   * @param random from 0 to below 1
   */
  long pauseMillis(int sends, long askedMillis, double random) {
    long doubled = firstMillis << Math.min(sends - 1, 20);
    long ceiling = Math.min(longestMillis, Math.max(doubled, askedMillis));
    return Math.round(ceiling * (0.5 + random / 2));
  }

  /**
   * The pause before the next try of somebody who was told when to come back, as the event's page
   * makes it: that long at least, and up to half as long again, so that those who were turned away
   * together do not return together.
   *
   * @param askedMillis what the server asked for, above 0
   */
  long toldMillis(int sends, long askedMillis, double random) {
    long own = Math.min(longestMillis, firstMillis << Math.min(sends - 1, 20));
    long least = Math.max(own, Math.min(MAX_TOLD_MILLIS, askedMillis));
    return Math.round(least * (1 + random / 2));
  }
}
