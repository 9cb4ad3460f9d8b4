package io.seatkeeper.server.overload;

import io.seatkeeper.server.ratelimits.Rate;
import io.seatkeeper.server.ratelimits.RateBuckets;
import io.seatkeeper.server.requests.RetryAfterSpreader;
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
  private static final int MAX_DELAY_SECONDS = 30;

  private final int perSecond;
  private final @Nullable RateBuckets<String> bucket;
  private final LongAdder rejections = new LongAdder();
  private long second = Long.MIN_VALUE;
  private long rejectedBefore;
  private long rejectedNow;

  public FixedRateAdmission(Rate rate) {
    this.perSecond = rate.perSecond();
    this.bucket = rate.isLimited() ? new RateBuckets<>(rate, 1) : null;
  }

  public long rejections() {
    return rejections.sum();
  }

  /**
   * Counts a request that begins a purchase.
   *
   * @throws io.seatkeeper.server.problem.ProblemException when there were too many
   */
  public void admit(long nowNanos) {
    if (bucket != null && bucket.tryAcquire(EVERYBODY, nowNanos) > 0) {
      rejections.increment();
      throw RetryAfterSpreader.overloadError(
          retryAfterSeconds(TimeUnit.NANOSECONDS.toSeconds(nowNanos)));
    }
  }

  /** Returns the permit of a request that turned out to begin no purchase. */
  public void returnPermit() {
    if (bucket != null) {
      bucket.returnPermit(EVERYBODY);
    }
  }

  private synchronized int retryAfterSeconds(long nowSecond) {
    if (nowSecond != second) {
      rejectedBefore = nowSecond == second + 1 ? rejectedNow : 0;
      rejectedNow = 0;
      second = nowSecond;
    }
    rejectedNow++;
    long backlog = Math.max(rejectedBefore, rejectedNow);
    int spreadSeconds = Math.clamp(Math.ceilDiv(backlog, perSecond), 1, MAX_DELAY_SECONDS);
    return 1 + (int) (rejectedNow % spreadSeconds);
  }
}
