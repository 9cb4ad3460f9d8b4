package io.seatkeeper.testbed.load;

/**
 * The policy for retrying a request with the same idempotency key: exponential backoff from {@code
 * firstMillis} to {@code maxMillis}, randomly shortened by up to half, until {@code timeoutMillis}
 * have passed since the first attempt.
 */
record BuyerRetryPolicy(long firstMillis, long maxMillis, long timeoutMillis) {
  /** Outlasts the restart of a node. */
  static final BuyerRetryPolicy PATIENT = new BuyerRetryPolicy(20, 1_000, 60_000);

  /** The event page's cap on {@code Retry-After}. */
  private static final long MAX_RETRY_AFTER_MILLIS = 30_000;

  /** Whether time is left for a retry. */
  boolean allowsRetry(long elapsedMillis) {
    return elapsedMillis < timeoutMillis;
  }

  /**
   * The pause before the next try.
   *
   * @param sends the attempts so far, at least 1
   * @param askedMillis the requested delay; 0 for nothing
   * @param random from 0 to below 1
   */
  long pauseMillis(int sends, long askedMillis, double random) {
    long backoff = firstMillis << Math.min(sends - 1, 20);
    long ceiling = Math.min(maxMillis, Math.max(backoff, askedMillis));
    return Math.round(ceiling * (0.5 + random / 2));
  }

  /**
   * Returns the requested delay plus up to 50 % of jitter, as the event's page does.
   *
   * @param askedMillis the requested delay, above 0
   */
  long retryAfterPauseMillis(int sends, long askedMillis, double random) {
    long backoff = Math.min(maxMillis, firstMillis << Math.min(sends - 1, 20));
    long minMillis = Math.max(backoff, Math.min(MAX_RETRY_AFTER_MILLIS, askedMillis));
    return Math.round(minMillis * (1 + random / 2));
  }
}
