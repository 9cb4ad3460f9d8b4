package io.seatkeeper.server.payment.stripe;

import io.seatkeeper.server.payment.PaymentClock;
import java.util.concurrent.TimeUnit;

/**
 * Paces calls to the account's limit per second, because calls that Stripe rejects must be retried
 * and take others with them. Several nodes share an account, so each runs at the rate that Stripe
 * last accepted, and speeds up slightly when nothing was rejected.
 */
final class StripeRateLimiter {
  /**
   * The share of the limit that is used: at the very limit, some calls would be rejected by chance.
   */
  private static final double MAX_SHARE = 0.96;

  private static final double MIN_SHARE = 0.05;

  /** The rate increase after a window without rejections, as a share of the maximum. */
  private static final double INCREASE_SHARE = 0.03;

  /** The rate at most halves in one step, because a window may be bad by chance. */
  private static final double MIN_DECREASE_FACTOR = 0.5;

  /** A window has at least this many calls, and lasts at least a second. */
  private static final int MIN_WINDOW_CALLS = 10;

  private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final double maxPerSecond;
  private final PaymentClock clock;
  private double perSecond;
  private long nextNanos;
  private long windowStartNanos;
  private int responses;
  private int rejections;

  StripeRateLimiter(int callsPerSecond, PaymentClock clock) {
    this.maxPerSecond = MAX_SHARE * callsPerSecond;
    this.clock = clock;
    this.perSecond = maxPerSecond;
    this.nextNanos = clock.nanos();
    this.windowStartNanos = nextNanos;
  }

  /** Waits for a slot, in order of arrival. */
  void await() throws InterruptedException {
    clock.pause(reserveSlot());
  }

  private synchronized long reserveSlot() {
    long now = clock.nanos();
    long mine = nextNanos - now > 0 ? nextNanos : now;
    nextNanos = mine + intervalNanos();
    return mine - now;
  }

  /** The wait for a call that arrives now. */
  synchronized long waitMillis() {
    return Math.max(0, TimeUnit.NANOSECONDS.toMillis(nextNanos - clock.nanos()));
  }

  synchronized long intervalNanos() {
    return (long) (SECOND_NANOS / perSecond);
  }

  /** Records whether a call was rate-limited, and adjusts the rate at the end of a window. */
  synchronized void recordResponse(boolean tooMany) {
    responses++;
    rejections += tooMany ? 1 : 0;
    long now = clock.nanos();
    if (responses < MIN_WINDOW_CALLS || now - windowStartNanos < SECOND_NANOS) {
      return;
    }
    double share = (double) rejections / responses;
    perSecond =
        rejections == 0
            ? Math.min(maxPerSecond, perSecond + INCREASE_SHARE * maxPerSecond)
            : Math.max(
                MIN_SHARE * maxPerSecond, perSecond * Math.max(MIN_DECREASE_FACTOR, 1 - share));
    windowStartNanos = now;
    responses = 0;
    rejections = 0;
  }
}
