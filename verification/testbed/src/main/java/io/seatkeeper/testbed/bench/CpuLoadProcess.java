package io.seatkeeper.testbed.bench;

import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import io.seatkeeper.testbed.harness.NodeLauncher;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A competing process that constantly uses half of a node's core at the same priority, like a noisy
 * neighbour on a shared machine.
 *
 * <p>Like a node, it exits when its standard input closes, so it ends with its parent however the
 * parent ends.
 */
final class CpuLoadProcess implements ShutdownCleanup.Part {
  /** More than a node's busy threads: the system shares a core out by threads. */
  private static final int THREADS = 4;

  private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
  private static final long SPIN_NANOS = TimeUnit.MICROSECONDS.toNanos(100);
  private static final long END_SECONDS = 10;

  private final Process process;
  private final long startNanos = System.nanoTime();

  private CpuLoadProcess(Process process) {
    this.process = process;
  }

  /** Starts the process with a command prefix, such as {@code taskset}. */
  static CpuLoadProcess start(List<String> prefix) throws IOException {
    return new CpuLoadProcess(
        new ProcessBuilder(command(prefix))
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start());
  }

  static List<String> command(List<String> prefix) {
    List<String> command = new ArrayList<>(prefix);
    command.addAll(NodeLauncher.javaCommand(CpuLoadProcess.class));
    return command;
  }

  boolean alive() {
    return process.isAlive();
  }

  /** Returns the share of the core used so far, about one half. */
  double coreShare() {
    long nanos = process.info().totalCpuDuration().map(Duration::toNanos).orElse(0L);
    return (double) nanos / (System.nanoTime() - startNanos);
  }

  @Override
  public void close() {
    process.destroy();
    try {
      if (!process.waitFor(END_SECONDS, TimeUnit.SECONDS)) {
        process.destroyForcibly();
      }
    } catch (InterruptedException _) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }

  public static void main(String[] arguments) throws IOException {
    CpuBudget half = new CpuBudget();
    for (int number = 0; number < THREADS; number++) {
      Thread.ofPlatform().daemon().start(() -> burnCpu(half));
    }
    int said;
    do {
      // The parent says nothing, it is only there.
      said = System.in.read();
    } while (said >= 0);
  }

  private static void burnCpu(CpuBudget half) {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long beforeNanos = threads.getCurrentThreadCpuTime();
    while (true) {
      long untilNanos = System.nanoTime() + SPIN_NANOS;
      while (System.nanoTime() - untilNanos < 0) {
        Thread.onSpinWait();
      }
      long nowNanos = threads.getCurrentThreadCpuTime();
      LockSupport.parkNanos(half.charge(nowNanos - beforeNanos));
      beforeNanos = nowNanos;
    }
  }

  /** Half of each period. Unused time does not carry over. */
  private static final class CpuBudget {
    private long period;
    private long leftNanos;

    /** Charges used CPU time, and returns the nanoseconds to sleep. */
    synchronized long charge(long nanos) {
      long nowNanos = System.nanoTime();
      long now = Math.floorDiv(nowNanos, PERIOD_NANOS);
      if (now != period) {
        period = now;
        leftNanos = PERIOD_NANOS / 2;
      }
      leftNanos -= nanos;
      return leftNanos > 0 ? 0 : (now + 1) * PERIOD_NANOS - nowNanos;
    }
  }
}
