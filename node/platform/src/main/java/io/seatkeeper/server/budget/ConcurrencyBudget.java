package io.seatkeeper.server.budget;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** A limit on a resource that many threads acquire and release. */
public final class ConcurrencyBudget {
  private final long limit;
  private final AtomicLong used = new AtomicLong();
  private final LongAdder rejections = new LongAdder();

  public ConcurrencyBudget(long limit) {
    this.limit = limit;
  }

  /** Acquires the whole amount or nothing. */
  public boolean tryAcquire(long amount) {
    if (used.addAndGet(amount) <= limit) {
      return true;
    }
    used.addAndGet(-amount);
    rejections.increment();
    return false;
  }

  /**
   * Acquires the whole amount or nothing. The last quarter is reserved for priority requests, so
   * that buyers who hold seats can pay under any load.
   */
  public boolean tryAcquire(long amount, boolean priority) {
    if (!tryAcquire(amount)) {
      return false;
    }
    if (hasHeadroom(priority)) {
      return true;
    }
    release(amount);
    return false;
  }

  /** Whether a request has priority or the reserved quarter is still free; counts rejections. */
  public boolean hasHeadroom(boolean priority) {
    if (priority || used.get() <= limit - limit / 4) {
      return true;
    }
    rejections.increment();
    return false;
  }

  /** Acquires an amount even beyond the limit, for work that must never be rejected. */
  public void forceAcquire(long amount) {
    used.addAndGet(amount);
  }

  public void release(long amount) {
    used.addAndGet(-amount);
  }

  public long rejections() {
    return rejections.sum();
  }

  public long used() {
    return used.get();
  }
}
