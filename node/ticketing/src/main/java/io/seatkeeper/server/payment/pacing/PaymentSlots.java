package io.seatkeeper.server.payment.pacing;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;

/**
 * Limits the work in progress, in order of arrival. The limit grows with the provider's rate limit,
 * because a fixed one would cap the rate of calls that take a while.
 */
public final class PaymentSlots {
  private final int min;
  private final int seconds;
  private final IntSupplier paymentsPerSecond;
  private final Permits permits = new Permits();
  private final AtomicInteger waiting = new AtomicInteger();
  private volatile int capacity;

  /** Exposes the method with which a semaphore shrinks. */
  private static final class Permits extends Semaphore {
    private static final long serialVersionUID = 1;

    Permits() {
      super(0, true);
    }

    void change(int difference) {
      if (difference < 0) {
        reducePermits(-difference);
      } else {
        release(difference);
      }
    }
  }

  /**
   * @param min the number of slots at a low rate limit, or without one
   * @param seconds how long each piece of work may take without lowering the rate
   */
  public PaymentSlots(int min, int seconds, IntSupplier paymentsPerSecond) {
    this.min = min;
    this.seconds = seconds;
    this.paymentsPerSecond = paymentsPerSecond;
  }

  public void acquire() throws InterruptedException {
    resize();
    waiting.incrementAndGet();
    try {
      permits.acquire();
    } finally {
      waiting.decrementAndGet();
    }
  }

  /** The threads in {@link #acquire}. The semaphore would walk its queue to count them. */
  int waiting() {
    return waiting.get();
  }

  public boolean tryAcquire() {
    resize();
    return permits.tryAcquire();
  }

  public boolean tryAcquire(long nanos) throws InterruptedException {
    resize();
    return permits.tryAcquire(nanos, TimeUnit.NANOSECONDS);
  }

  public void release() {
    permits.release();
  }

  /** The owner may connect a provider, or change its limit, at any time. */
  private void resize() {
    int size = Math.max(min, seconds * paymentsPerSecond.getAsInt());
    if (size != capacity) {
      synchronized (this) {
        permits.change(size - capacity);
        capacity = size;
      }
    }
  }
}
