package io.seatkeeper.server.budget;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** A limit on a resource that many threads acquire and release. */
public final class ConcurrencyBudget {
  private final long most;
  private final AtomicLong used = new AtomicLong();
  private final LongAdder refused = new LongAdder();

  /** Up to {@code most} at once. */
  public ConcurrencyBudget(long most) {
    this.most = most;
  }

  /** Takes an amount; false when there is not so much left, and nothing was taken. */
  public boolean take(long amount) {
    if (used.addAndGet(amount) <= most) {
      return true;
    }
    used.addAndGet(-amount);
    refused.increment();
    return false;
  }

  /**
   * Takes an amount. The last quarter is kept for those who go first: whoever holds seats must be
   * able to pay for them, however many others come.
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

  /** Whether what is in use leaves those who go first their quarter. */
  public boolean leavesRoom(boolean first) {
    if (first || used.get() <= most - most / 4) {
      return true;
    }
    refused.increment();
    return false;
  }

  /** Takes an amount whether or not it is left: for what must never be refused. */
  public void takeAnyway(long amount) {
    used.addAndGet(amount);
  }

  /** Gives back what was taken. */
  public void giveBack(long amount) {
    used.addAndGet(-amount);
  }

  /** How often there was not enough left. */
  public long refused() {
    return refused.sum();
  }

  /** What is in use now. */
  public long used() {
    return used.get();
  }
}
