package io.seatkeeper.server.payment.stripe;

import io.seatkeeper.server.payment.processing.PaymentClock;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Paces one kind of call to this node's share of the account's limit, because calls that Stripe
 * rejects must be retried and take others with them. Other programs may use the account too, so it
 * slows down after rejections, and speeds up slightly when there were none.
 */
final class StripeRateLimiter {
  /**
   * The part of the limit that is used: at the very limit, some calls would be rejected by chance.
   */
  private static final double MAX_USE = 0.96;

  /** Calls may bunch up by less than the unused part of a second's limit. */
  private static final double BURST_SECONDS = 0.03;

  private static final double MIN_THROTTLE = 0.05;

  /** The throttle's increase after a window without rejections. */
  private static final double THROTTLE_STEP = 0.03;

  /** The rate at most halves in one step, because a window may be bad by chance. */
  private static final double MIN_DECREASE_FACTOR = 0.5;

  /** A window has at least this many calls, and lasts at least a second. */
  private static final int MIN_WINDOW_CALLS = 10;

  /** A node asks for more than it uses, so that its share can grow. */
  private static final double HEADROOM = 1.1;

  private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** A waiting call notices a new rate within this time. */
  private static final long RECHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private final double maxPerSecond;
  private final LongSupplier clockNanos;
  private double share = 1;
  private double throttle = 1;

  /** The number of calls that have arrived. */
  private long arrived;

  /** The number of calls that could have started by {@link #allowedNanos}. */
  private double allowed = 1;

  private long allowedNanos;
  private long windowStartNanos;
  private int responses;
  private int rejections;
  private Sample lastSample;
  private Sample sampleBefore;

  private record Sample(long nanos, long arrived) {}

  StripeRateLimiter(int callsPerSecond, LongSupplier clockNanos) {
    this.maxPerSecond = MAX_USE * callsPerSecond;
    this.clockNanos = clockNanos;
    this.allowedNanos = clockNanos.getAsLong();
    this.windowStartNanos = allowedNanos;
    this.lastSample = new Sample(allowedNanos, 0);
    this.sampleBefore = lastSample;
  }

  /** Waits for a slot, in order of arrival. */
  void await(PaymentClock clock) throws InterruptedException {
    long number = arrive();
    for (long nanos = nanosUntil(number); nanos > 0; nanos = nanosUntil(number)) {
      clock.pause(Math.min(nanos, RECHECK_NANOS));
    }
  }

  /** Returns the call's number. */
  synchronized long arrive() {
    catchUp();
    return ++arrived;
  }

  /** The time until a call may start, at the current rate. */
  synchronized long nanosUntil(long number) {
    catchUp();
    return (long) Math.max(0, (number - allowed) * SECOND_NANOS / perSecond());
  }

  private void catchUp() {
    long now = clockNanos.getAsLong();
    double earnedPermits = perSecond() * (now - allowedNanos) / SECOND_NANOS;
    allowed = Math.min(allowed + earnedPermits, arrived + Math.max(1, BURST_SECONDS * perSecond()));
    allowedNanos = now;
  }

  private double perSecond() {
    return maxPerSecond * throttle * share;
  }

  /** The time until all calls that are waiting have started. */
  synchronized long backlogNanos() {
    return nanosUntil(arrived);
  }

  /** The interval between calls at this node's share, or at a larger one. */
  synchronized long intervalNanos(double minShare) {
    return (long) (SECOND_NANOS / (maxPerSecond * throttle * Math.max(share, minShare)));
  }

  synchronized void setShare(double other) {
    catchUp();
    share = other;
  }

  /**
   * The share that would sustain the rate since the last measurement but one, and clear the backlog
   * in a second.
   */
  synchronized double measureDemand() {
    catchUp();
    long nanos = Math.max(1, allowedNanos - sampleBefore.nanos);
    double recentRate = (double) (arrived - sampleBefore.arrived) * SECOND_NANOS / nanos;
    sampleBefore = lastSample;
    lastSample = new Sample(allowedNanos, arrived);
    return (HEADROOM * recentRate + Math.max(0, arrived - allowed)) / (maxPerSecond * throttle);
  }

  /** Records whether a call was rate-limited, and adjusts the rate at the end of a window. */
  synchronized void recordResponse(boolean tooMany) {
    responses++;
    rejections += tooMany ? 1 : 0;
    long now = clockNanos.getAsLong();
    if (responses < MIN_WINDOW_CALLS || now - windowStartNanos < SECOND_NANOS) {
      return;
    }
    catchUp();
    double acceptRate = 1 - (double) rejections / responses;
    throttle =
        rejections == 0
            ? Math.min(1, throttle + THROTTLE_STEP)
            : Math.max(MIN_THROTTLE, throttle * Math.max(MIN_DECREASE_FACTOR, acceptRate));
    windowStartNanos = now;
    responses = 0;
    rejections = 0;
  }
}
