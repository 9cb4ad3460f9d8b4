package io.seatkeeper.server.payment.stripe;

import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.Lookout;
import io.seatkeeper.server.payment.PaymentProvider.Listening;
import io.seatkeeper.server.retry.RetryPolicy;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * Decides when to poll Stripe for missed events: an account pays for reads beyond 10,000 a month
 * and 500 per payment. Confined to one thread.
 */
final class PollSchedule {
  private static final RetryPolicy RETRIES =
      new RetryPolicy(Duration.ofSeconds(30), Duration.ofHours(4));

  private final TimeSource time;
  private final Duration every;
  private final Duration whenIdle;
  private final Supplier<Lookout> lookout;
  private boolean asked;
  private long askedNanos;
  private int faults;
  private Duration retryDelay = Duration.ZERO;

  /**
   * Creates a schedule whose first poll is due immediately.
   *
   * @param every the interval while payments are being started
   * @param whenIdle the interval otherwise
   */
  PollSchedule(Duration every, Duration whenIdle, Supplier<Lookout> lookout, TimeSource time) {
    this.time = time;
    this.every = every;
    this.whenIdle = every.compareTo(whenIdle) > 0 ? every : whenIdle;
    this.lookout = lookout;
  }

  /** Begins a poll if one is due. */
  boolean tryBegin() {
    if (!isDue()) {
      return false;
    }
    asked = true;
    askedNanos = time.nanos();
    return true;
  }

  /** The interval at which to check whether a poll is due. */
  Duration pollInterval() {
    return shorter(every, RETRIES.first());
  }

  /** Ends a task without waiting for it: an interrupt does not end a call to Stripe. */
  static Listening stopping(ScheduledTask task) {
    return () -> Thread.startVirtualThread(task::close);
  }

  private boolean isDue() {
    Lookout now = lookout.get();
    if (!now.isOnDuty()) {
      return false;
    }
    Duration usual = now.isBusy() ? every : whenIdle;
    Duration pause = faults == 0 ? usual : shorter(usual, retryDelay);
    return !asked || time.nanos() - askedNanos >= pause.toNanos();
  }

  /** Records a poll's result. A failed poll is retried with backoff. */
  void ended(boolean well) {
    faults = well ? 0 : faults + 1;
    retryDelay = RETRIES.delay(faults);
  }

  private static Duration shorter(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }
}
