package io.seatkeeper.testbed.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import io.seatkeeper.testbed.report.Table.Row;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReportRunnerTest {
  private static final List<Table> TABLES =
      List.of(
          new Table(
              "Holds",
              "Per second.",
              List.of("Few"),
              List.of(Row.of("One", new Spread(List.of(1.0))))));

  private final List<String> output = new ArrayList<>();
  private final List<String> progress = new ArrayList<>();
  private final ReportRunner runner = new ReportRunner(false, output::add, progress::add);

  @Test
  void shouldContinueAfterAFailedBenchmark() throws InterruptedException {
    Benchmark broken =
        benchmark(
            "broken",
            _ -> {
              throw new IOException("Redis is not installed.");
            });

    assertThat(runner.run(List.of(broken, benchmark("holds", _ -> TABLES))))
        .containsExactly("broken");
    assertThat(String.join("", output)).containsSubsequence("`broken` failed", "## Holds");
    assertThat(progress).anyMatch(line -> line.contains("Redis is not installed."));
  }

  @Test
  void shouldPrintATableAndStopItsSystemsBeforeTheNextBenchmark() throws InterruptedException {
    ShutdownCleanup.Part system = () -> output.add("stopped");
    Benchmark first =
        benchmark(
            "first",
            run -> {
              run.launcher().cleanup().add(system);
              return TABLES;
            });
    Benchmark second =
        benchmark(
            "second",
            _ -> {
              output.add("started");
              return List.of();
            });

    assertThat(runner.run(List.of(first, second))).isEmpty();
    assertThat(String.join("", output)).containsSubsequence("## Holds", "stopped", "started");
  }

  @Test
  void shouldBeginWithTheSumOfTheEstimates() throws InterruptedException {
    assertThat(runner.run(List.of(benchmark("a", _ -> TABLES), benchmark("b", _ -> TABLES))))
        .isEmpty();
    assertThat(progress.getFirst()).contains("about 6 minutes");
  }

  @Test
  void shouldRunTheBenchmarkThatPinsTheProcessLast() {
    assertThat(Benchmark.ALL.getLast().name()).isEqualTo("overload");
  }

  private static Benchmark benchmark(String name, Benchmark.Body body) {
    return new Benchmark(name, Duration.ofMinutes(3), body);
  }
}
