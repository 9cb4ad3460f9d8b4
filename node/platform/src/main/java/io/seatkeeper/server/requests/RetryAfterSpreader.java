package io.seatkeeper.server.requests;

import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;

/**
 * Chooses the Retry-After of rejected requests, with a limited number per second, so that they do
 * not all retry at once. Not safe for concurrent use.
 */
public final class RetryAfterSpreader {
  /** The longest delay. A caller who returns after it may be rejected again. */
  public static final int MAX_SECONDS = 30;

  private static final int SLOTS = 64;

  private final int[] scheduled = new int[SLOTS];
  private long lastSecond = Long.MIN_VALUE;
  private int tooMany;

  /**
   * Returns the next caller's retry delay in seconds.
   *
   * @param nowSecond must not decrease
   * @param perSecond the number of retries to schedule in one second
   */
  public int nextDelaySeconds(long nowSecond, int perSecond) {
    clearPastSlots(nowSecond);
    for (int seconds = 1; seconds <= MAX_SECONDS; seconds++) {
      int slot = slot(nowSecond + seconds);
      if (scheduled[slot] < perSecond) {
        scheduled[slot]++;
        return seconds;
      }
    }
    return 1 + tooMany++ % MAX_SECONDS;
  }

  private void clearPastSlots(long nowSecond) {
    long from = Math.max(lastSecond, nowSecond - SLOTS);
    for (long second = from; second < nowSecond; second++) {
      scheduled[slot(second + 1)] = 0;
    }
    lastSecond = nowSecond;
  }

  private static int slot(long second) {
    return (int) (second & (SLOTS - 1));
  }

  public static ProblemException overloadError(int seconds) {
    return Problem.of(
            ProblemCode.OVERLOADED,
            "More buyers are arriving than this node admits. Nothing was executed: retry in "
                + seconds
                + " s, with the same idempotency key.")
        .retryAfter(seconds)
        .toException();
  }
}
