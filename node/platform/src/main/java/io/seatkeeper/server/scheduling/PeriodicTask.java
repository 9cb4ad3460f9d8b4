package io.seatkeeper.server.scheduling;

import io.seatkeeper.replication.ShardException;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.Scheduler.Work;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.problem.ProblemException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts periodic and delayed tasks. A shard without a leader is not logged as a warning. */
public final class PeriodicTask {
  private static final Logger LOG = LoggerFactory.getLogger(PeriodicTask.class);

  private PeriodicTask() {}

  /**
   * Starts a periodic task, which first runs after one delay.
   *
   * @param millis the delay; 0 for work that blocks itself
   */
  public static ScheduledTask every(Scheduler scheduler, long millis, String name, Work work) {
    return scheduler.every(Duration.ofMillis(millis), name, () -> runLoggingFailure(name, work));
  }

  /** Runs a task once after a delay, on a virtual thread. */
  public static void after(TimeSource time, long millis, Runnable task) {
    long dueNanos = time.nanos() + Duration.ofMillis(millis).toNanos();
    Thread.startVirtualThread(
        () -> {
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
      LOG.warn("Task {} failed; will retry", name, withoutMessage(e));
    }
  }

  /** Keeps only the type and stack trace: the message may contain a buyer's personal data. */
  private static Exception withoutMessage(RuntimeException failure) {
    Exception redacted = new Exception(failure.getClass().getName());
    redacted.setStackTrace(failure.getStackTrace());
    return redacted;
  }
}
