package io.seatkeeper.server.exchange;

import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Lets a node begin only so many purchases a second, whoever they are of: what was begun is
 * finished, and whoever comes beyond that is told at once when to come back, so that a storm costs
 * a node little more than the refusals.
 *
 * <p>Those who are refused within a second are sent back over as many seconds as they would fill:
 * all at once they would only be refused again.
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

  /** Admission of so many purchases a second. */
  public FixedRateAdmission(Rate rate) {
    this.perSecond = rate.perSecond();
    this.bucket = rate.isLimited() ? new RateBuckets<>(rate, 1) : null;
  }

  /** Requests refused since the start. */
  public long refused() {
    return refused.sum();
  }

  /**
   * Counts a request that begins something.
   *
   * @throws io.seatkeeper.server.problem.ProblemException when there were too many
   */
  public void pass(long nowNanos) {
    if (bucket != null && bucket.take(EVERYBODY, nowNanos) > 0) {
      refused.increment();
      throw comeBack(comeBackSeconds(TimeUnit.NANOSECONDS.toSeconds(nowNanos)));
    }
  }

  /** Tells somebody who is not let in when to come back. */
  static ProblemException comeBack(int seconds) {
    return Problem.of(
            ProblemCode.OVERLOADED,
            "More people come than this node lets in. Nothing was executed: ask again in "
                + seconds
                + " s, with the same idempotency key.")
        .retryAfter(seconds)
        .thrown();
  }

  /** Lets another one in for a request that passed and turned out to begin nothing. */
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
