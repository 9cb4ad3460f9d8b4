package io.seatkeeper.testbed.cli;

import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.config.NumberBounds;
import io.seatkeeper.testbed.load.LoadReport;
import io.seatkeeper.testbed.load.MultiEventLoadRun;
import io.seatkeeper.testbed.load.OnSaleException;
import io.seatkeeper.testbed.load.OnSaleOptions;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs simulated buyers against events and verifies their purchases from the client side. */
@Command(
    name = "onsale",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Runs simulated buyers against events over HTTP. They pick seats, compete for them, request"
          + " best available, change their minds, return and book until everything is sold or time"
          + " runs out.",
      "Then verifies from the client side that every acknowledged booking exists and nothing was"
          + " sold twice.",
      "Several events are sold concurrently, with buyers and connections divided among them.",
      "The events must belong to a test workspace. Booked seats are not released afterwards."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {"0:verification passed", "1:verification failed", "2:invalid usage"})
public final class OnsaleCommand implements Callable<Integer> {
  @Option(
      names = "--url",
      required = true,
      split = ",",
      description =
          "Node URL, http://host:port. For several nodes of one cluster, separate with commas or"
              + " repeat the option.")
  private List<URI> urls = List.of();

  @Option(
      names = "--key",
      required = true,
      defaultValue = "${env:SEATKEEPER_KEY}",
      description = "The test workspace's secret key (or SEATKEEPER_KEY in the environment).")
  private String key = "";

  @Option(
      names = "--event",
      required = true,
      split = ",",
      description =
          "The event's key. To sell several events at once, separate with commas or repeat the"
              + " option.")
  private List<String> events = List.of();

  @Option(
      names = "--fans",
      defaultValue = "1000",
      description = "Number of simulated buyers (default: ${DEFAULT-VALUE}).")
  private int fans;

  @Option(
      names = "--seconds",
      defaultValue = "300",
      description = "Time limit; the run stops even if seats remain (default: ${DEFAULT-VALUE}).")
  private long seconds;

  @Option(
      names = "--pace",
      paramLabel = "SECONDS",
      defaultValue = "0",
      description = "Target time to sell out; 0 means as fast as possible (the default).")
  private long pace;

  @Option(
      names = "--connections",
      description = "Maximum number of connections shared by the buyers (default: one per buyer).")
  private @Nullable Integer connections;

  @Option(
      names = "--seed",
      defaultValue = "1",
      description = "Random seed for the buyers' choices (default: ${DEFAULT-VALUE}).")
  private long seed;

  @Option(
      names = "--history",
      paramLabel = "FILE",
      description =
          "Records each buyer's requests and responses as JSON lines. With several events, writes"
              + " one file per event, FILE.EVENT.")
  private @Nullable Path history;

  @Option(
      names = "--json",
      paramLabel = "FILE",
      description = "Writes the report as one JSON object.")
  private @Nullable Path json;

  @Override
  public Integer call() throws InterruptedException {
    NumberBounds.check("--fans", fans, 1, 100_000);
    NumberBounds.check("--seconds", seconds, 1, 86_400);
    NumberBounds.check("--pace", pace, 0, 86_400);
    NumberBounds.check("--connections", connections == null ? 1 : connections, 1, 100_000);
    OnSaleOptions options =
        new OnSaleOptions(
            urls,
            events.getFirst(),
            key,
            fans,
            seconds,
            pace,
            connections == null ? OnSaleOptions.ONE_EACH : connections,
            seed,
            history);
    try (MultiEventLoadRun multiEventLoadRun = MultiEventLoadRun.open(options, events)) {
      MultiEventLoadRun.Result result = run(multiEventLoadRun);
      LoadReport report = result.total();
      System.out.println(LoadReportFormatter.of(report));
      if (events.size() > 1) {
        System.out.println(LoadReportFormatter.formatByEvent(result.byEvent()));
      }
      if (json != null) {
        Files.writeString(json, report.json() + System.lineSeparator());
      }
      return report.ok() ? ExitCode.OK : ExitCode.NOT_VERIFIED;
    } catch (OnSaleException e) {
      throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
    } catch (IOException e) {
      throw new CommandException(
          ExitCode.USAGE, "The report cannot be written to " + json + ": " + e.getMessage(), e);
    }
  }

  private static MultiEventLoadRun.Result run(MultiEventLoadRun multiEventLoadRun)
      throws OnSaleException, InterruptedException {
    Runnable printProgress =
        () -> System.out.println(LoadReportFormatter.formatProgress(multiEventLoadRun.progress()));
    try (ScheduledExecutorService printer = Executors.newSingleThreadScheduledExecutor()) {
      var _ = printer.scheduleWithFixedDelay(printProgress, 2, 2, TimeUnit.SECONDS);
      return multiEventLoadRun.run();
    }
  }
}
