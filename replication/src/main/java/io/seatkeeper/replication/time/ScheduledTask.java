package io.seatkeeper.replication.time;

import java.time.Duration;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A periodic task that a {@link Scheduler} has started. */
public final class ScheduledTask implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ScheduledTask.class);

  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

  private final TimeSource time;
  private final Duration delay;
  private final Scheduler.Work work;
  private final Consumer<ScheduledTask> onEnd;
  private final Thread thread;
  private volatile long dueNanos;

  ScheduledTask(
      TimeSource time,
      Duration delay,
      String name,
      Scheduler.Work work,
      Consumer<ScheduledTask> onEnd) {
    this.time = time;
    this.delay = delay;
    this.work = work;
    this.onEnd = onEnd;
    this.dueNanos = time.nanos() + delay.toNanos();
    this.thread = Thread.ofPlatform().name(name).daemon().unstarted(this::repeat);
  }

  void start() {
    thread.start();
  }

  boolean hasCaughtUpTo(long nanos) {
    return delay.isZero() || dueNanos - nanos > 0;
  }

  private void repeat() {
    try {
      while (true) {
        time.sleepUntil(dueNanos);
        runOnce();
        dueNanos = time.nanos() + delay.toNanos();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      onEnd.accept(this);
    }
  }

  private void runOnce() throws InterruptedException {
    try {
      work.run();
    } catch (RuntimeException e) {
      LOG.warn("Task {} failed; will retry", thread.getName(), withoutMessage(e));
    }
  }

  /** The type and stack trace only: a message may contain a buyer's name or address. */
  private static Exception withoutMessage(RuntimeException failure) {
    Exception logged = new Exception(failure.getClass().getName());
    logged.setStackTrace(failure.getStackTrace());
    return logged;
  }

  /** Interrupts the task and waits, bounded, for the run in progress. */
  @Override
  public void close() {
    thread.interrupt();
    try {
      thread.join(CLOSE_TIMEOUT);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
