package io.seatkeeper.server.exchange;

import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Limits a node to a fixed number of new purchases per second, across all callers. Started
 * purchases finish, and excess callers are told immediately when to retry, so a surge costs little
 * more than the rejections.
 *
 * <p>The retries of callers rejected within one second are spread over as many seconds as they
 * would fill; arriving together, they would only be rejected again.
 */
public final class FixedRateAdmission {
  private static final String EVERYBODY = "everybody";
  private static final int LONGEST_SECONDS = 30;

  private final int perSecond;
  private final @Nullable RateBuckets<String> bucket;
  private final LongAdder refused = new LongAdder();
  private long second = Long.MIN_VALUE;
  private long refusedBefore;
  private long refusedNow;

  public FixedRateAdmission(Rate rate) {
    this.perSecond = rate.perSecond();
    this.bucket = rate.isLimited() ? new RateBuckets<>(rate, 1) : null;
  }

  public long refused() {
    return refused.sum();
  }

  /**
   * Counts a request that begins a purchase.
   *
   * @throws io.seatkeeper.server.problem.ProblemException when there were too many
   */
  public void pass(long nowNanos) {
    if (bucket != null && bucket.take(EVERYBODY, nowNanos) > 0) {
      refused.increment();
      throw comeBack(comeBackSeconds(TimeUnit.NANOSECONDS.toSeconds(nowNanos)));
    }
  }

  static ProblemException comeBack(int seconds) {
    return Problem.of(
            ProblemCode.OVERLOADED,
            "More buyers are arriving than this node admits. Nothing was executed: retry in "
                + seconds
                + " s, with the same idempotency key.")
        .retryAfter(seconds)
        .thrown();
  }

  /** Returns the permit of a request that turned out to begin no purchase. */
  public void giveBack() {
    if (bucket != null) {
      bucket.giveBack(EVERYBODY);
    }
  }

  private synchronized int comeBackSeconds(long nowSecond) {
    if (nowSecond != second) {
      refusedBefore = nowSecond == second + 1 ? refusedNow : 0;
      refusedNow = 0;
      second = nowSecond;
    }
    refusedNow++;
    long waiting = Math.max(refusedBefore, refusedNow);
    int over = Math.clamp(Math.ceilDiv(waiting, perSecond), 1, LONGEST_SECONDS);
    return 1 + (int) (refusedNow % over);
  }
}
