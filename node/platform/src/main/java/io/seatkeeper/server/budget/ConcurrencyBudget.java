package io.seatkeeper.server.budget;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** A limit on a resource that many threads acquire and release. */
public final class ConcurrencyBudget {
  private final long most;
  private final AtomicLong used = new AtomicLong();
  private final LongAdder refused = new LongAdder();

  public ConcurrencyBudget(long most) {
    this.most = most;
  }

  /** Acquires the whole amount or nothing. */
  public boolean take(long amount) {
    if (used.addAndGet(amount) <= most) {
      return true;
    }
    used.addAndGet(-amount);
    refused.increment();
    return false;
  }

  /**
   * Acquires the whole amount or nothing. The last quarter is reserved for priority requests, so
   * that buyers who hold seats can pay under any load.
   */
  public boolean take(long amount, boolean first) {
    if (!take(amount)) {
      return false;
    }
    if (leavesRoom(first)) {
      return true;
    }
    giveBack(amount);
    return false;
  }

  /** Whether a request has priority or the reserved quarter is still free; counts rejections. */
  public boolean leavesRoom(boolean first) {
    if (first || used.get() <= most - most / 4) {
      return true;
    }
    refused.increment();
    return false;
  }

  /** Acquires an amount even beyond the limit, for work that must never be rejected. */
  public void takeAnyway(long amount) {
    used.addAndGet(amount);
  }

  public void giveBack(long amount) {
    used.addAndGet(-amount);
  }

  public long refused() {
    return refused.sum();
  }

  public long used() {
    return used.get();
  }
}
