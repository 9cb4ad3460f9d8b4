package io.seatkeeper.replication.time;

import java.time.Duration;
import java.time.InstantSource;

/** The wall clock and the monotonic clock of a node. */
public sealed interface TimeSource extends InstantSource permits SystemTime, AdjustableTime {
  /** The machine's clocks. */
  @SuppressWarnings("ClassInitializationDeadlock") // Nothing else initialises SystemTime.
  TimeSource SYSTEM = new SystemTime();

  /** The monotonic clock, like {@link System#nanoTime}: only differences have a meaning. */
  long nanos();

  /**
   * Blocks until the monotonic clock has reached a deadline.
   *
   * @throws InterruptedException if the thread is interrupted, even after the deadline
   */
  void sleepUntil(long deadlineNanos) throws InterruptedException;

  /** Blocks until the monotonic clock has advanced by a duration. */
  default void sleep(Duration duration) throws InterruptedException {
    sleepUntil(nanos() + duration.toNanos());
  }
}
