package io.seatkeeper.testbed.comparison;

import io.seatkeeper.testbed.driver.ProcessorTime;
import io.seatkeeper.testbed.harness.ThreadStatistics;

/**
 * The cost of one log entry and its requests, summed over all nodes. All values are 0 for a system
 * that does not count entries.
 *
 * @param millis of processor time
 * @param switches how often a thread waited for another one, the disk or the network
 */
record LogEntryCost(double millis, double requests, double switches) {
  static final LogEntryCost NONE = new LogEntryCost(0, 0, 0);

  /** Counts from when it is made. */
  static final class Meter {
    private final BenchmarkedSystem benchmarkedSystem;
    private final long entries;
    private final ThreadStatistics threads;
    private final ProcessorTime time;

    Meter(BenchmarkedSystem benchmarkedSystem) throws InterruptedException {
      this.benchmarkedSystem = benchmarkedSystem;
      this.entries = benchmarkedSystem.log().entryCount();
      this.threads = new ThreadStatistics(benchmarkedSystem.processes());
      this.time = new ProcessorTime(benchmarkedSystem.processes());
      time.begin();
    }

    /**
     * @param serverMicros CPU time of one request meanwhile
     */
    LogEntryCost read(double serverMicros) throws InterruptedException {
      double millis = time.sinceBegin().toNanos() / 1e6;
      double switches = new ThreadStatistics(benchmarkedSystem.processes()).switchesSince(threads);
      long newEntries = benchmarkedSystem.log().entryCount() - entries;
      return newEntries <= 0 || serverMicros <= 0
          ? NONE
          : new LogEntryCost(
              millis / newEntries,
              millis / newEntries * 1000 / serverMicros,
              switches / newEntries);
    }
  }
}
