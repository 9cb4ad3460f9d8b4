package io.seatkeeper.testsupport;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits for a condition that another thread makes true. */
public final class Until {
  private static final Duration POLL = Duration.ofMillis(5);

  /** Long enough for any condition that does become true, however busy the machine is. */
  private static final Duration DEADLINE = Duration.ofSeconds(60);

  private Until() {}

  public static void holds(String description, BooleanSupplier condition) {
    holds(description, DEADLINE, condition);
  }

  public static void holds(String description, Duration timeout, BooleanSupplier condition) {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - deadline > 0) {
        throw new AssertionError("not within " + timeout + ": " + description);
      }
      LockSupport.parkNanos(POLL.toNanos());
    }
  }
}
