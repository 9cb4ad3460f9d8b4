package io.seatkeeper.replication.thread;

import io.seatkeeper.replication.time.TimeSource;
import java.time.Duration;

/** Helpers that wait for threads to end. */
public final class Threads {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private Threads() {}

  /** Waits, bounded, until a thread has ended; keeps the interrupt flag. */
  public static void join(Thread thread) {
    boolean interrupted = false;
    long deadline = TimeSource.SYSTEM.nanos() + TIMEOUT.toNanos();
    while (thread.isAlive() && TimeSource.SYSTEM.nanos() - deadline < 0) {
      try {
        thread.join(Duration.ofNanos(Math.max(1, deadline - TimeSource.SYSTEM.nanos())));
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
