package io.seatkeeper.testbed.years;

import io.seatkeeper.replication.time.AdjustableTime;
import io.seatkeeper.replication.time.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.function.LongSupplier;

/** Advances a node's injected time, and waits for the work that this causes. */
record YearsClock(AdjustableTime time, Scheduler scheduler) {
  private static final Duration POLL = Duration.ofMillis(10);
  private static final Duration NUDGE_AFTER = Duration.ofMillis(500);
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  Instant now() {
    return time.instant();
  }

  /** Returns the lead of the node's time over the machine's. */
  Duration offset() {
    return Duration.ofNanos(time.nanos() - System.nanoTime());
  }

  void advanceTo(Instant target) {
    Duration left = Duration.between(now(), target);
    if (left.isPositive()) {
      time.advance(left);
    }
  }

  /** Returns when the periodic tasks that became due have run. */
  void advanceAndRunTasks(Duration duration) throws IOException, InterruptedException {
    time.advance(duration);
    long nanos = time.nanos();
    long startNanos = System.nanoTime();
    while (!scheduler.hasCaughtUpTo(nanos)) {
      if (System.nanoTime() - startNanos > TIMEOUT.toNanos()) {
        throw new IOException("A periodic task ran for more than " + TIMEOUT.toSeconds() + " s.");
      }
      Thread.sleep(POLL);
    }
  }

  /**
   * Waits until a backlog is gone. Whenever it stops shrinking, time advances by a minute, so that
   * the responsible task runs again.
   *
   * @throws IOException if it has stopped shrinking for good
   */
  void await(String failure, LongSupplier backlog) throws IOException, InterruptedException {
    long minLeft = Long.MAX_VALUE;
    long shrank = 0;
    long nudgeNanos = 0;
    for (long left = backlog.getAsLong(); left > 0; left = backlog.getAsLong()) {
      long now = System.nanoTime();
      if (left < minLeft) {
        minLeft = left;
        shrank = now;
        nudgeNanos = now;
      } else if (now - shrank > TIMEOUT.toNanos()) {
        throw new IOException(
            failure + " after " + TIMEOUT.toSeconds() + " s without progress (" + left + " left).");
      } else if (now - nudgeNanos > NUDGE_AFTER.toNanos()) {
        time.advance(Duration.ofMinutes(1));
        nudgeNanos = now;
      }
      Thread.sleep(POLL);
    }
  }
}
