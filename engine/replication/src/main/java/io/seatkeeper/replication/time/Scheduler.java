package io.seatkeeper.replication.time;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Runs a node's periodic tasks by its time source. Each task has a thread of its own, so one that
 * blocks on a disk or a remote service delays no other.
 */
public final class Scheduler {
  private final TimeSource time;
  private final Set<ScheduledTask> tasks = ConcurrentHashMap.newKeySet();

  /** One run of a periodic task. */
  @FunctionalInterface
  public interface Work {
    void run() throws InterruptedException;
  }

  public Scheduler(TimeSource time) {
    this.time = time;
  }

  public TimeSource time() {
    return time;
  }

  /**
   * Starts a task that runs after each delay until it is closed. A run that throws is logged and
   * the task goes on. Runs that an advance of time skipped are not made up for.
   *
   * @param delay from the end of one run to the start of the next; zero for work that blocks itself
   */
  public ScheduledTask every(Duration delay, String name, Work work) {
    ScheduledTask task = newTask(() -> delay, name, work);
    task.start();
    return task;
  }

  /**
   * The same as {@link #every}, but the caller starts the task.
   *
   * @param delay read at the start, and on the task's thread after each run
   */
  public ScheduledTask newTask(Supplier<Duration> delay, String name, Work work) {
    return new ScheduledTask(time, delay, name, work, tasks);
  }

  /**
   * Whether every task with a delay has completed the runs that were due at a reading of {@link
   * TimeSource#nanos}. A test waits for this after it has advanced time.
   */
  public boolean hasCaughtUpTo(long nanos) {
    return tasks.stream().allMatch(task -> task.hasCaughtUpTo(nanos));
  }
}
