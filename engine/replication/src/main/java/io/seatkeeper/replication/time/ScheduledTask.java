package io.seatkeeper.replication.time;

import java.time.Duration;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A periodic task of a {@link Scheduler}. */
public final class ScheduledTask implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ScheduledTask.class);

  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);

  private final TimeSource time;
  private final Supplier<Duration> delay;
  private final Scheduler.Work work;
  private final Set<ScheduledTask> started;
  private final Thread thread;
  private volatile long dueNanos;
  private volatile boolean continuous;
  private volatile boolean cancelled;
  private boolean working;

  /**
   * @param started has the task from its start to its end
   */
  ScheduledTask(
      TimeSource time,
      Supplier<Duration> delay,
      String name,
      Scheduler.Work work,
      Set<ScheduledTask> started) {
    this.time = time;
    this.delay = delay;
    this.work = work;
    this.started = started;
    this.thread = Thread.ofPlatform().name(name).daemon().unstarted(this::runLoop);
  }

  /** Starts the task; its first run follows one delay. */
  public void start() {
    scheduleFrom(time.nanos());
    launch();
  }

  /** Starts the task with a run. */
  public void startNow() {
    dueNanos = time.nanos();
    launch();
  }

  private void launch() {
    started.add(this);
    thread.start();
  }

  private void scheduleFrom(long nanos) {
    Duration next = delay.get();
    continuous = next.isZero();
    dueNanos = nanos + next.toNanos();
  }

  /** Whether the task has been started and has not ended. */
  public boolean isAlive() {
    return thread.isAlive();
  }

  /** Whether the task is to end: a long run checks this between its steps. */
  public boolean isCancelled() {
    return cancelled;
  }

  boolean hasCaughtUpTo(long nanos) {
    return continuous || dueNanos - nanos > 0;
  }

  private void runLoop() {
    try {
      while (awaitNextRun()) {
        long beganNanos = time.nanos();
        long realBeganNanos = TimeSource.SYSTEM.nanos();
        runOnce();
        // An advance during the run counts towards the delay: the run may not have seen it.
        scheduleFrom(beganNanos + (TimeSource.SYSTEM.nanos() - realBeganNanos));
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      started.remove(this);
    }
  }

  private boolean awaitNextRun() throws InterruptedException {
    if (!setWorkingAndCheckActive(false)) {
      return false;
    }
    time.sleepUntil(dueNanos);
    return setWorkingAndCheckActive(true);
  }

  private synchronized boolean setWorkingAndCheckActive(boolean nowWorking) {
    working = nowWorking;
    return !cancelled;
  }

  private void runOnce() throws InterruptedException {
    try {
      work.run();
    } catch (RuntimeException e) {
      if (!cancelled) {
        LOG.warn("Task {} failed; will retry", thread.getName(), withoutMessage(e));
      }
    }
  }

  /** The type and stack trace only: a message may contain a buyer's name or address. */
  public static Exception withoutMessage(RuntimeException failure) {
    Exception copy = new Exception(failure.getClass().getName());
    copy.setStackTrace(failure.getStackTrace());
    return copy;
  }

  /**
   * Prevents further runs and returns at once. A run in progress is not interrupted, because an
   * interrupt closes the file channel that it may be using.
   */
  public synchronized void cancel() {
    cancelled = true;
    if (!working) {
      thread.interrupt();
    }
  }

  /** Blocks until a task that was cancelled has ended. */
  public void awaitEnd() throws InterruptedException {
    thread.join();
  }

  /** {@linkplain #cancel Cancels} the task and waits, bounded, for the run in progress. */
  public void stop() {
    cancel();
    join(STOP_TIMEOUT);
  }

  /** Interrupts the task and waits, bounded, for the run in progress. */
  @Override
  public void close() {
    cancelled = true;
    thread.interrupt();
    join(CLOSE_TIMEOUT);
  }

  /** Waits on an interrupted thread too: callers go on to close what the run uses. */
  private void join(Duration timeout) {
    if (Thread.currentThread().equals(thread)) {
      return;
    }
    boolean interrupted = false;
    long deadline = TimeSource.SYSTEM.nanos() + timeout.toNanos();
    for (long left = timeout.toNanos();
        thread.isAlive() && left > 0;
        left = deadline - TimeSource.SYSTEM.nanos()) {
      try {
        thread.join(Duration.ofNanos(left));
      } catch (InterruptedException _) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
