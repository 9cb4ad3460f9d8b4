package io.seatkeeper.replication.time;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Real-time timeouts that rarely expire, and may be 50 ms late. The JDK's wake a timer thread when
 * each is set, and again when it is cancelled. Thread-safe.
 */
public final class CoarseTimeouts {
  private static final long SWEEP_MILLIS = 50;

  private final Set<Deadline> deadlines = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean scheduled = new AtomicBoolean();

  private record Deadline(CompletableFuture<?> future, long nanos) {}

  /** Like {@link CompletableFuture#orTimeout}. */
  public <T extends @Nullable Object> CompletableFuture<T> orTimeout(
      CompletableFuture<T> future, long millis) {
    if (millis < SWEEP_MILLIS) {
      return future.orTimeout(millis, TimeUnit.MILLISECONDS);
    }
    Deadline deadline =
        new Deadline(future, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis));
    deadlines.add(deadline);
    var _ = future.whenComplete((_, _) -> deadlines.remove(deadline));
    scheduleSweep();
    return future;
  }

  private void scheduleSweep() {
    if (scheduled.compareAndSet(false, true)) {
      CompletableFuture.delayedExecutor(SWEEP_MILLIS, TimeUnit.MILLISECONDS, Runnable::run)
          .execute(this::sweep);
    }
  }

  private void sweep() {
    long nowNanos = System.nanoTime();
    for (Deadline deadline : deadlines) {
      if (nowNanos - deadline.nanos >= 0) {
        deadline.future.completeExceptionally(new TimeoutException());
      }
    }
    scheduled.set(false);
    // Unlike isEmpty, an iterator misses no entry while others are removed.
    if (deadlines.iterator().hasNext()) {
      scheduleSweep();
    }
  }
}
