package io.seatkeeper.testbed.cli;

import io.seatkeeper.server.cli.CommandException;
import io.seatkeeper.server.cli.ExitCode;
import io.seatkeeper.server.cli.NumberBounds;
import io.seatkeeper.testbed.bench.ClusterSizeBenchCommand;
import io.seatkeeper.testbed.bench.ComparisonBenchCommand;
import io.seatkeeper.testbed.bench.EventOptions;
import io.seatkeeper.testbed.bench.FailoverBenchCommand;
import io.seatkeeper.testbed.bench.MetricsBenchCommand;
import io.seatkeeper.testbed.bench.OverloadBenchCommand;
import io.seatkeeper.testbed.bench.QueueBenchCommand;
import io.seatkeeper.testbed.bench.WatchersBenchCommand;
import io.seatkeeper.testbed.load.HoldBench;
import io.seatkeeper.testbed.load.OnSaleException;
import io.seatkeeper.testbed.payments.StripeBenchCommand;
import io.seatkeeper.testbed.purchase.OpeningBenchCommand;
import io.seatkeeper.testbed.purchase.PgbenchCommand;
import io.seatkeeper.testbed.purchase.PurchaseBenchCommand;
import io.seatkeeper.testbed.purchase.RushBenchCommand;
import io.seatkeeper.testbed.purchase.ScaleBenchCommand;
import io.seatkeeper.testbed.purchase.TourBenchCommand;
import io.seatkeeper.testbed.report.ReportCommand;
import io.seatkeeper.testbed.waits.WaitsBenchCommand;
import io.seatkeeper.testbed.years.YearsBenchCommand;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Measures how many holds and releases a node serves per second. */
@Command(
    name = "bench",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Benchmarks a node: each connection holds and releases its own two available seats as fast as"
          + " the node responds. Nothing is sold.",
      "The event must belong to a test workspace."
    },
    subcommands = {
      FailoverBenchCommand.class,
      QueueBenchCommand.class,
      MetricsBenchCommand.class,
      ClusterSizeBenchCommand.class,
      OverloadBenchCommand.class,
      ComparisonBenchCommand.class,
      PurchaseBenchCommand.class,
      PgbenchCommand.class,
      OpeningBenchCommand.class,
      ReportCommand.class,
      RushBenchCommand.class,
      ScaleBenchCommand.class,
      StripeBenchCommand.class,
      TourBenchCommand.class,
      WaitsBenchCommand.class,
      WatchersBenchCommand.class,
      YearsBenchCommand.class
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {"0:measured", "2:invalid usage, or a request was rejected"})
public final class BenchCommand implements Callable<Integer> {
  // A group, so that nothing of it is required where a subcommand follows.
  @ArgGroup(exclusive = false, multiplicity = "0..1")
  private @Nullable EventOptions target;

  @Spec private @Nullable CommandSpec spec;

  @Option(
      names = "--connections",
      defaultValue = "256",
      description = "Number of concurrent connections (default: ${DEFAULT-VALUE}).")
  private int connections;

  @Option(
      names = "--warm",
      paramLabel = "SECONDS",
      defaultValue = "25",
      description = "JVM warm-up time, excluded from the results (default: ${DEFAULT-VALUE}).")
  private long warmSeconds;

  @Option(
      names = "--seconds",
      defaultValue = "10",
      description = "Measurement time after the warm-up (default: ${DEFAULT-VALUE}).")
  private long seconds;

  @Override
  public Integer call() throws InterruptedException {
    if (target == null) {
      throw new ParameterException(
          Objects.requireNonNull(spec).commandLine(),
          "Missing required options: '--url', '--event', '--key'");
    }
    NumberBounds.check("--connections", connections, 1, 10_000);
    NumberBounds.check("--warm", warmSeconds, 0, 3_600);
    NumberBounds.check("--seconds", seconds, 1, 3_600);
    try {
      HoldBench.Figures figures =
          HoldBench.measure(
              new HoldBench.Options(
                  target.urls(), target.event(), target.key(), connections, warmSeconds, seconds));
      System.out.println(
          String.format(
              Locale.ROOT,
              "%,.0f requests/s (holds and releases), p50 %.1f ms, p99 %.1f ms, p99.9 %.1f ms;"
                  + " %,d in %d s on %d connections",
              figures.perSecond(),
              figures.p50Millis(),
              figures.p99Millis(),
              figures.p999Millis(),
              figures.requests(),
              seconds,
              connections));
      return ExitCode.OK;
    } catch (OnSaleException | IllegalArgumentException e) {
      throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
    }
  }
}
