package io.seatkeeper.replication.batch;

import io.seatkeeper.replication.time.TimeSource;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Delays the next entry for clients that just got a response. Otherwise clients that send again
 * immediately split into two alternating halves, doubling the entries for the same requests.
 *
 * <p>If clients do not come back, the window opens less and less often, unless the log is busy. One
 * thread opens it and waits; any thread may report a request.
 */
final class BatchLinger {
  private static final long MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(2);
  private static final int MAX_SKIPPED = 256;

  /**
   * With this many requests and slow entries, waiting pays even if the same clients do not return.
   */
  private static final int BUSY_REQUESTS = 6;

  private static final long BUSY_MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final IntSupplier queued;
  private final TimeSource time;
  private volatile @Nullable Thread waiter;
  private volatile int expected;
  private int replied;
  private long endNanos;
  private int skipped;
  private int toSkip;

  /**
   * @param queued how many requests wait for the log
   */
  BatchLinger(IntSupplier queued, TimeSource time) {
    this.queued = queued;
    this.time = time;
  }

  /**
   * Opens the window before replies are sent, if worthwhile. If so, this thread must then call
   * {@link #await}.
   *
   * @param entryNanos the latency of the callers' entry. Merging entries pays if all clients return
   *     within that time, so these callers get their share of it
   */
  boolean tryOpen(int callers, long entryNanos) {
    int requests = queued.getAsInt() + callers;
    boolean busy = requests >= BUSY_REQUESTS && entryNanos > MAX_NANOS;
    if (callers < 2 && !busy) {
      return false;
    }
    if (toSkip > 0 && !busy) {
      toSkip--;
      return false;
    }
    replied = callers;
    expected = requests;
    endNanos =
        time.nanos()
            + (busy
                ? Math.min(BUSY_MAX_NANOS, entryNanos)
                : Math.min(MAX_NANOS, entryNanos * callers / expected));
    waiter = Thread.currentThread();
    return true;
  }

  /** Waits until as many requests have arrived as replies were sent, or the window ends. */
  void await() {
    long leftNanos;
    while (queued.getAsInt() < expected && (leftNanos = endNanos - time.nanos()) > 0) {
      LockSupport.parkNanos(this, leftNanos);
    }
    waiter = null;
    boolean cameBack = expected - queued.getAsInt() <= replied / 4;
    skipped = cameBack ? 0 : Math.clamp(2L * skipped, 1, MAX_SKIPPED);
    toSkip = skipped;
  }

  boolean isOpen() {
    return waiter != null;
  }

  /** Reports a queued request; returns whether a lingering thread will submit it. */
  boolean signalArrival() {
    Thread thread = waiter;
    if (thread != null && queued.getAsInt() >= expected) {
      LockSupport.unpark(thread);
    }
    return thread != null;
  }
}
