package io.seatkeeper.server.retry;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Exponential backoff with jitter, for every outside service. Each delay is shortened at random by
 * up to half, so that requests that failed together are not retried together.
 *
 * @param initialDelay the longest delay after the first failure; it doubles with each further one
 * @param maxDelay where doubling stops
 */
public record RetryPolicy(Duration initialDelay, Duration maxDelay) {
  private static final int MAX_DOUBLINGS = 30;

  /** The delay after so many consecutive failures. */
  public Duration delay(int failures) {
    int doublings = Math.clamp(failures - 1L, 0, MAX_DOUBLINGS);
    long millis = Math.min(maxDelay.toMillis(), initialDelay.toMillis() << doublings);
    return Duration.ofMillis(millis - ThreadLocalRandom.current().nextLong(millis / 2 + 1));
  }

  /** The same, but at least what the service asked for: see {@link RetryAfter}. */
  public Duration delay(int failures, Duration retryAfter) {
    Duration backoff = delay(failures);
    return backoff.compareTo(retryAfter) > 0 ? backoff : retryAfter;
  }
}
