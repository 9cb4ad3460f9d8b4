package io.seatkeeper.testbed.years;

import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.config.NumberBounds;
import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import io.seatkeeper.testbed.cluster.TemporaryFolder;
import io.seatkeeper.testbed.years.BusinessRate.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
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
      "0:every cost is within 1.5 times that of a tenth of the history; for returns, 1.2 times",
      "1:a cost grows by more",
      "2:invalid usage, or a node failed"
    })
public final class YearsBenchCommand implements Callable<Integer> {
  private static final String RETURNS = "returns";

  @Option(
      names = "--scenario",
      split = ",",
      defaultValue = "theatre,cinema,arena",
      description =
          "Which histories to measure (default: ${DEFAULT-VALUE}). 'returns' compares only idle"
              + " CPU, with open returns in 100 events and with none.")
  private List<String> scenarios = List.of();

  @Option(
      names = "--rounds",
      defaultValue = "100",
      description =
          "The history's length, a multiple of 10 (default: ${DEFAULT-VALUE}). In a much shorter"
              + " one, the tenth has archived nothing yet.")
  private int rounds;

  @Option(
      names = "--percent",
      defaultValue = "100",
      description =
          "Scales down the dates of each production, and the orders of each date (default:"
              + " ${DEFAULT-VALUE}).")
  private int percent;

  @Option(
      names = "--picture-kb",
      defaultValue = "330",
      description = "The size of each picture; 0 for none (default: ${DEFAULT-VALUE}).")
  private int pictureKb;

  @Option(
      names = "--restarts",
      defaultValue = "3",
      description = "Timed restarts of each node (default: ${DEFAULT-VALUE}).")
  private int restarts;

  @Option(
      names = "--seconds",
      defaultValue = "15",
      description =
          "How long idle CPU is measured. Each request is repeated for up to a tenth of that"
              + " (default: ${DEFAULT-VALUE}).")
  private int seconds;

  @Option(
      names = "--keep",
      paramLabel = "FOLDER",
      description = "Keeps the data directories and logs in a new folder.")
  private @Nullable Path keep;

  @Override
  public Integer call() throws InterruptedException {
    NumberBounds.check("--rounds", rounds, 10, 400);
    NumberBounds.check("--percent", percent, 1, 100);
    NumberBounds.check("--picture-kb", pictureKb, 0, 1_024);
    NumberBounds.check("--restarts", restarts, 1, 100);
    NumberBounds.check("--seconds", seconds, 1, 600);
    if (rounds % 10 != 0) {
      throw new CommandException(ExitCode.USAGE, "--rounds must be a multiple of 10.");
    }
    if (keep != null && Files.exists(keep)) {
      throw new CommandException(ExitCode.USAGE, "--keep must name a folder that does not exist.");
    }
    boolean ok = true;
    for (Scenario scenario :
        scenarios.stream()
            .filter(name -> !name.equalsIgnoreCase(RETURNS))
            .map(YearsBenchCommand::parseScenario)
            .distinct()
            .toList()) {
      YearsReport report = measure(scenario);
      System.out.println(report.text() + System.lineSeparator());
      ok &= report.ok();
    }
    if (scenarios.stream().anyMatch(RETURNS::equalsIgnoreCase)) {
      ok &=
          inFolder(
              RETURNS,
              (folder, cleanup) ->
                  IdleReturnsBench.measure(
                      Duration.ofSeconds(seconds), folder, cleanup, System.out::println));
    }
    return ok ? ExitCode.OK : ExitCode.NOT_VERIFIED;
  }

  private static Scenario parseScenario(String name) {
    for (Scenario scenario : Scenario.values()) {
      if (scenario.name().equalsIgnoreCase(name)) {
        return scenario;
      }
    }
    throw new CommandException(
        ExitCode.USAGE, "--scenario must be theatre, cinema, arena or returns.");
  }

  private YearsReport measure(Scenario scenario) throws InterruptedException {
    // Injected time cannot go back, so the history begins in the future.
    Instant start = Instant.now().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofDays(2));
    HistoryPlan plan = new HistoryPlan(scenario, percent, pictureKb * 1024, rounds, start);
    Duration idle = Duration.ofSeconds(seconds);
    YearsBench.Options options = new YearsBench.Options(restarts, idle, idle.dividedBy(10));
    return inFolder(
        plan.name(),
        (folder, cleanup) ->
            new YearsBench(options, cleanup, System.out::println).measure(plan, folder));
  }

  private interface Measurement<T> {
    T run(Path folder, ShutdownCleanup cleanup) throws IOException, InterruptedException;
  }

  private <T> T inFolder(String name, Measurement<T> measurement) throws InterruptedException {
    try (ShutdownCleanup cleanup = ShutdownCleanup.atExit()) {
      Path folder =
          keep == null
              ? cleanup.add(TemporaryFolder.create("seatkeeper-years-")).path()
              : keep.resolve(name);
      return measurement.run(folder, cleanup);
    } catch (IOException e) {
      throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
    }
  }
}
