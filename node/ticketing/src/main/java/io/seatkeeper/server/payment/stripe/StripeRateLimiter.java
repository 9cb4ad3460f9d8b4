package io.seatkeeper.server.payment.stripe;

import io.seatkeeper.server.payment.PaymentClock;
import java.util.concurrent.TimeUnit;

/**
 * Paces calls to the account's limit per second, because calls that Stripe rejects must be retried
 * and take others with them. Several nodes share an account, so each runs at the rate that Stripe
 * last accepted, and speeds up slightly when nothing was rejected.
 */
final class StripeRateLimiter {
  /** Of all calls that are allowed: at the very limit, some would be refused by chance. */
  private static final double MAX_SHARE = 0.96;

  private static final double LEAST_SHARE = 0.05;

  /** The share of all calls that is tried more after a while without a refusal. */
  private static final double FASTER = 0.03;

  /** Not even half as fast at once: a while may be bad by chance. */
  private static final double SLOWEST = 0.5;

  /** A while has so many calls at least, and lasts a second at least. */
  private static final int LEAST_CALLS = 10;

  private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final double most;
  private final PaymentClock clock;
  private double perSecond;
  private long nextNanos;
  private long whileNanos;
  private int answered;
  private int refused;

  /** So many calls a second at the most. */
  StripeRateLimiter(int callsPerSecond, PaymentClock clock) {
    this.most = MAX_SHARE * callsPerSecond;
    this.clock = clock;
    this.perSecond = most;
    this.nextNanos = clock.nanos();
    this.whileNanos = nextNanos;
  }

  /** Waits for one's turn, in the order of coming. */
  void await() throws InterruptedException {
    clock.pause(turn());
  }

  private synchronized long turn() {
    long now = clock.nanos();
    long mine = nextNanos - now > 0 ? nextNanos : now;
    nextNanos = mine + everyNanos();
    return mine - now;
  }

  /** How long somebody would wait who comes now. */
  synchronized long waitMillis() {
    return Math.max(0, TimeUnit.NANOSECONDS.toMillis(nextNanos - clock.nanos()));
  }

  /** How long after one call the next comes. */
  synchronized long everyNanos() {
    return (long) (SECOND_NANOS / perSecond);
  }

  /** A call came back: refused because there were too many, or not. */
  synchronized void learn(boolean tooMany) {
    answered++;
    refused += tooMany ? 1 : 0;
    long now = clock.nanos();
    if (answered < LEAST_CALLS || now - whileNanos < SECOND_NANOS) {
      return;
    }
    double share = (double) refused / answered;
    perSecond =
        refused == 0
            ? Math.min(most, perSecond + FASTER * most)
            : Math.max(LEAST_SHARE * most, perSecond * Math.max(SLOWEST, 1 - share));
    whileNanos = now;
    answered = 0;
    refused = 0;
  }
}
