package io.seatkeeper.replication.time;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The machine's clocks plus an offset that tests and simulations advance.
 *
 * <p>It keeps running between two advances, because the Raft library, sockets and disks run in real
 * time.
 */
public final class AdjustableTime implements TimeSource {
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition advanced = lock.newCondition();
  private final Duration wallOffset;
  private volatile long offsetNanos;

  /** Starts at the machine's time. */
  public AdjustableTime() {
    this.wallOffset = Duration.ZERO;
  }

  /** Starts the wall clock at another time, which may be in the past. */
  public AdjustableTime(Instant start) {
    this.wallOffset = Duration.between(SYSTEM.instant(), start);
  }

  /** Moves both clocks forward and wakes the threads whose sleep has ended by then. */
  public void advance(Duration duration) {
    if (duration.isNegative()) {
      throw new IllegalArgumentException("time cannot go backwards: " + duration);
    }
    lock.lock();
    try {
      offsetNanos = Math.addExact(offsetNanos, duration.toNanos());
      advanced.signalAll();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public Instant instant() {
    return SYSTEM.instant().plus(wallOffset).plusNanos(offsetNanos);
  }

  @Override
  public long nanos() {
    return SYSTEM.nanos() + offsetNanos;
  }

  @Override
  public void sleepUntil(long deadlineNanos) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      for (long left = deadlineNanos - nanos(); left > 0; left = deadlineNanos - nanos()) {
        var _ = advanced.awaitNanos(left);
      }
    } finally {
      lock.unlock();
    }
  }
}
