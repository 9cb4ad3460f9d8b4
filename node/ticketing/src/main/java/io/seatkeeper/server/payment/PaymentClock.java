package io.seatkeeper.server.payment;

import io.seatkeeper.replication.time.TimeSource;

/** The time by which payments wait for each other. */
public final class PaymentClock {
  private final TimeSource time;
  private final int speed;
  private final long startNanos;

  /**
   * A clock that starts at zero.
   *
   * @param speed how many of its seconds pass in one of the time source: more than 1 only in tests
   */
  public PaymentClock(TimeSource time, int speed) {
    this.time = time;
    this.speed = speed;
    this.startNanos = time.nanos();
  }

  /** Nanoseconds since some moment. */
  public long nanos() {
    return (time.nanos() - startNanos) * speed;
  }

  /** Waits for so long; not at all for less than nothing. */
  public void pause(long nanos) throws InterruptedException {
    long realNanos = realNanos(nanos);
    if (realNanos > 0) {
      time.sleepUntil(time.nanos() + realNanos);
    }
  }

  /** How long a time of this clock lasts for everybody else. */
  long realNanos(long nanos) {
    return nanos / speed;
  }
}
