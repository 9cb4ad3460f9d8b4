package io.seatkeeper.server.scheduling;

import io.seatkeeper.replication.ShardException;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.Scheduler.Work;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.problem.ProblemException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts periodic and delayed tasks. A shard without a leader is not logged as a warning. */
public final class PeriodicTask {
  private static final Logger LOG = LoggerFactory.getLogger(PeriodicTask.class);

  private static final Duration READY_POLL = Duration.ofMillis(100);

  private PeriodicTask() {}

  /**
   * Starts a periodic task, which first runs after one delay.
   *
   * @param millis the delay; 0 for work that blocks itself
   */
  public static ScheduledTask every(Scheduler scheduler, long millis, String name, Work work) {
    return scheduler.every(Duration.ofMillis(millis), name, () -> runLoggingFailure(name, work));
  }

  /** Starts a periodic task that has a first run of its own, as soon as a condition holds. */
  public static ScheduledTask onceReadyThenEvery(
      Scheduler scheduler, long millis, String name, BooleanSupplier ready, Work first, Work work) {
    AtomicBoolean firstRunDone = new AtomicBoolean();
    ScheduledTask task =
        scheduler.newTask(
            () -> firstRunDone.get() ? Duration.ofMillis(millis) : READY_POLL,
            name,
            () -> {
              if (firstRunDone.get()) {
                runLoggingFailure(name, work);
              } else if (ready.getAsBoolean()) {
                firstRunDone.set(true);
                runLoggingFailure(name, first);
              }
            });
    task.startNow();
    return task;
  }

  /** Runs a task once after a delay, on a virtual thread. */
  public static void after(TimeSource time, long millis, Runnable task) {
    long dueNanos = time.nanos() + Duration.ofMillis(millis).toNanos();
    Thread.startVirtualThread(() -> {
      try {
        time.sleepUntil(dueNanos);
        task.run();
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    });
  }

  /** Runs one part of a task and logs its failure, so that the other parts still run. */
  public static void runLoggingFailure(String name, Work part) throws InterruptedException {
    try {
      part.run();
    } catch (ShardException | ProblemException e) {
      LOG.debug("Task {} failed; will retry: {}", name, e.getMessage());
    } catch (RuntimeException e) {
      LOG.warn("Task {} failed; will retry", name, ScheduledTask.withoutMessage(e));
    }
  }
}
