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
  private final Duration busyInterval;
  private final Duration idleInterval;
  private final Supplier<Lookout> lookout;
  private boolean polled;
  private long polledNanos;
  private int faults;
  private Duration retryDelay = Duration.ZERO;

  /**
   * Creates a schedule whose first poll is due immediately.
   *
   * @param busyInterval the interval while payments are being started
   * @param idleInterval the interval otherwise
   */
  PollSchedule(
      Duration busyInterval, Duration idleInterval, Supplier<Lookout> lookout, TimeSource time) {
    this.time = time;
    this.busyInterval = busyInterval;
    this.idleInterval = busyInterval.compareTo(idleInterval) > 0 ? busyInterval : idleInterval;
    this.lookout = lookout;
  }

  /** Begins a poll if one is due. */
  boolean tryBegin() {
    if (!isDue()) {
      return false;
    }
    polled = true;
    polledNanos = time.nanos();
    return true;
  }

  /** The interval at which to check whether a poll is due. */
  Duration pollInterval() {
    return min(busyInterval, RETRIES.initialDelay());
  }

  /** Ends a task without waiting for it: an interrupt does not end a call to Stripe. */
  static Listening stopHandle(ScheduledTask task) {
    return () -> Thread.startVirtualThread(task::close);
  }

  private boolean isDue() {
    Lookout now = lookout.get();
    if (!now.isOnDuty()) {
      return false;
    }
    Duration interval = now.isBusy() ? busyInterval : idleInterval;
    Duration pause = faults == 0 ? interval : min(interval, retryDelay);
    return !polled || time.nanos() - polledNanos >= pause.toNanos();
  }

  /** Records a poll's result. A failed poll is retried with backoff. */
  void recordResult(boolean succeeded) {
    faults = succeeded ? 0 : faults + 1;
    retryDelay = RETRIES.delay(faults);
  }

  private static Duration min(Duration first, Duration other) {
    return first.compareTo(other) < 0 ? first : other;
  }
}
