package io.seatkeeper.testbed.years;

import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.config.NumberBounds;
import io.seatkeeper.testbed.harness.NodeLauncher;
import io.seatkeeper.testbed.years.BusinessRate.Scenario;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures whether a node's costs grow with its history. */
@Command(
    name = "years",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Measures whether a node gets slower as its history grows. Writes years of sales with"
          + " injected time into a node with a 512 MB heap, and a tenth of them into another."
          + " Then compares their heap, restart time, idle CPU and page-sized requests.",
      "The theatre has 3,000 events and 600,000 orders in ten years. In two years, the cinema has"
          + " 20,000 events, and the arena 1,260,000 orders."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:every cost is within 1.5 times that of a tenth of the history",
      "1:a cost grows by more",
      "2:invalid usage, or a node failed"
    })
public final class YearsBenchCommand implements Callable<Integer> {
  private static final int PERCENT_OF_FULL_SIZE = 100;
  private static final int PICTURE_BYTES = 330 * 1024;
  private static final int ROUNDS = 100;

  @Option(
      names = "--scenario",
      split = ",",
      defaultValue = "theatre,cinema,arena",
      description = "Which histories to measure (default: ${DEFAULT-VALUE}).")
  private List<String> scenarios = List.of();

  @Option(
      names = "--seconds",
      defaultValue = "15",
      description =
          "How long idle CPU is measured. Each request is repeated for up to a tenth of that"
              + " (default: ${DEFAULT-VALUE}).")
  private int seconds;

  @Override
  public Integer call() throws InterruptedException {
    NumberBounds.check("--seconds", seconds, 1, 600);
    int exitCode = ExitCode.OK;
    for (Scenario scenario :
        scenarios.stream().map(YearsBenchCommand::parseScenario).distinct().toList()) {
      if (NodeLauncher.runCommand("seatkeeper-years-", launcher -> measure(scenario, launcher))
          != ExitCode.OK) {
        exitCode = ExitCode.NOT_VERIFIED;
      }
    }
    return exitCode;
  }

  private static Scenario parseScenario(String name) {
    for (Scenario scenario : Scenario.values()) {
      if (scenario.name().equalsIgnoreCase(name)) {
        return scenario;
      }
    }
    throw new CommandException(ExitCode.USAGE, "--scenario must be theatre, cinema or arena.");
  }

  private int measure(Scenario scenario, NodeLauncher launcher)
      throws IOException, InterruptedException {
    // Injected time cannot go back, so the history begins in the future.
    Instant start = Instant.now().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofDays(2));
    HistoryPlan plan =
        new HistoryPlan(scenario, PERCENT_OF_FULL_SIZE, PICTURE_BYTES, ROUNDS, start);
    YearsReport report =
        new YearsBench(Duration.ofSeconds(seconds), launcher.cleanup(), System.out::println)
            .measure(plan, launcher.folder());
    System.out.println(report.text() + System.lineSeparator());
    return report.ok() ? ExitCode.OK : ExitCode.NOT_VERIFIED;
  }
}
