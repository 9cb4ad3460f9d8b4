package io.seatkeeper.testbed.harness;

import io.seatkeeper.testbed.driver.ProcessorTime;
import java.time.Duration;
import java.util.List;

/** The CPU time of processes since the meter's creation, without their JIT compilers. */
public final class CpuMeter {
  private static final double NANOS_PER_SECOND = 1e9;
  private static final double NANOS_PER_MICRO = 1e3;

  /** Idle processes use less CPU time than this in a second, the period of a node's indexing. */
  private static final Duration IDLE_CPU = Duration.ofMillis(200);

  /** A process reports its user and its system time in ticks of 10 ms. */
  private static final Duration MAX_TICK_ERROR = Duration.ofMillis(20);

  private static final int MAX_BUSY_SECONDS = 60;

  private final List<Long> processes;
  private final ProcessorTime total;
  private final ThreadStatistics threads;
  private final long beganNanos;

  public CpuMeter(List<Long> processes) {
    this.processes = processes;
    threads = new ThreadStatistics(processes);
    total = new ProcessorTime(processes);
    total.begin();
    beganNanos = System.nanoTime();
  }

  /** Waits until processes, including their JIT compilers, are idle; false after a minute. */
  public static boolean awaitIdle(List<Long> processes) throws InterruptedException {
    ProcessorTime time = new ProcessorTime(processes);
    for (int second = 0; second < MAX_BUSY_SECONDS; second++) {
      time.begin();
      Thread.sleep(Duration.ofSeconds(1));
      if (time.sinceBegin().compareTo(IDLE_CPU) < 0) {
        return true;
      }
    }
    return false;
  }

  /** The CPU time of processes that have just started, without their JIT compilers. */
  public static Duration sinceStart(List<Long> processes) {
    Duration compiling =
        new ThreadStatistics(processes).compilingSince(new ThreadStatistics(List.of()));
    return new ProcessorTime(processes).sinceBegin().minus(compiling);
  }

  public double elapsedSeconds() {
    return (System.nanoTime() - beganNanos) / NANOS_PER_SECOND;
  }

  /** Returns the share of one core that the JIT compilers took. */
  public double compilingShare() {
    return compilationTime().toNanos() / NANOS_PER_SECOND / elapsedSeconds();
  }

  public double percentOfCore() {
    Duration compiling = compilationTime();
    return 100.0 * total.sinceBegin().minus(compiling).toNanos() / (System.nanoTime() - beganNanos);
  }

  private Duration compilationTime() {
    return new ThreadStatistics(processes).compilingSince(threads);
  }

  /**
   * Exact enough for a single request. The threads' own times are exact but lack threads that have
   * exited, which only the processes' coarse totals include.
   */
  public Duration exactTime() {
    ThreadStatistics now = new ThreadStatistics(processes);
    Duration ofThreads = now.workingSince(threads);
    Duration ofProcesses = total.sinceBegin().minus(now.compilingSince(threads));
    return ofProcesses.minus(ofThreads).compareTo(MAX_TICK_ERROR) > 0 ? ofProcesses : ofThreads;
  }

  public double microsEach(int count) {
    return Math.max(0, total.sinceBegin().minus(compilationTime()).toNanos())
        / NANOS_PER_MICRO
        / count;
  }
}
