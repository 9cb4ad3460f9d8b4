package io.seatkeeper.testbed.report;

import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import io.seatkeeper.testbed.harness.NodeLauncher;
import io.seatkeeper.testbed.load.OnSaleException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Runs benchmarks one after another, and prints each one's tables as soon as it ends. */
record ReportRunner(boolean quick, Consumer<String> output, Consumer<String> progress) {
  /** Returns the names of the benchmarks that failed. */
  List<String> run(List<Benchmark> benchmarks) throws InterruptedException {
    if (!quick) {
      long minutes = benchmarks.stream().mapToLong(entry -> entry.estimate().toMinutes()).sum();
      progress.accept("This takes about " + minutes + " minutes on two idle cores.");
    }
    List<String> failures = new ArrayList<>();
    for (Benchmark benchmark : benchmarks) {
      if (!run(benchmark)) {
        failures.add(benchmark.name());
      }
    }
    return failures;
  }

  private boolean run(Benchmark benchmark) throws InterruptedException {
    Consumer<String> log = line -> progress.accept(benchmark.name() + ": " + line);
    long startNanos = System.nanoTime();
    try (ShutdownCleanup cleanup = ShutdownCleanup.atExit()) {
      NodeLauncher launcher = NodeLauncher.inTemporaryFolder("seatkeeper-report-", cleanup);
      for (Table table : benchmark.body().measure(new RunContext(launcher, quick, log))) {
        output.accept("\n" + table.markdown());
      }
    } catch (IOException | OnSaleException | RuntimeException e) {
      log.accept("Failed: " + e);
      output.accept("\n**The benchmark `" + benchmark.name() + "` failed.**");
      return false;
    }
    log.accept("Done in " + Duration.ofNanos(System.nanoTime() - startNanos).toSeconds() + " s.");
    return true;
  }
}
