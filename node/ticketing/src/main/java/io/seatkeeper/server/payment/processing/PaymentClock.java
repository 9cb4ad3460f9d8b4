package io.seatkeeper.server.payment.processing;

import io.seatkeeper.replication.time.TimeSource;
import java.time.Instant;

/** The clock that paces queued payments. */
public final class PaymentClock {
  private final TimeSource time;
  private final int speed;
  private final long startNanos;

  /**
   * A clock that starts at zero.
   *
   * @param speed its seconds per second of the time source; above 1 only in tests
   */
  public PaymentClock(TimeSource time, int speed) {
    this.time = time;
    this.speed = speed;
    this.startNanos = time.nanos();
  }

  /** Nanoseconds since an arbitrary origin. */
  public long nanos() {
    return (time.nanos() - startNanos) * speed;
  }

  /** The wall clock, which is never sped up. */
  public Instant instant() {
    return time.instant();
  }

  /** Waits for the given time; returns immediately if it is negative. */
  public void pause(long nanos) throws InterruptedException {
    long realNanos = realNanos(nanos);
    if (realNanos > 0) {
      time.sleepUntil(time.nanos() + realNanos);
    }
  }

  /** Converts a duration on this clock to real time. */
  long realNanos(long nanos) {
    return nanos / speed;
  }
}
