package io.seatkeeper.testbed.cli;

import io.seatkeeper.testbed.bench.ComparisonBenchCommand;
import io.seatkeeper.testbed.bench.FailoverBenchCommand;
import io.seatkeeper.testbed.bench.OverloadBenchCommand;
import io.seatkeeper.testbed.bench.QueueBenchCommand;
import io.seatkeeper.testbed.bench.WatchersBenchCommand;
import io.seatkeeper.testbed.payments.StripeBenchCommand;
import io.seatkeeper.testbed.purchase.OpeningBenchCommand;
import io.seatkeeper.testbed.purchase.PgbenchCommand;
import io.seatkeeper.testbed.purchase.PurchaseBenchCommand;
import io.seatkeeper.testbed.purchase.RushBenchCommand;
import io.seatkeeper.testbed.purchase.TourBenchCommand;
import io.seatkeeper.testbed.report.ReportCommand;
import io.seatkeeper.testbed.waits.WaitsBenchCommand;
import io.seatkeeper.testbed.years.YearsBenchCommand;
import picocli.CommandLine.Command;

/** Groups the benchmarks. */
@Command(
    name = "bench",
    mixinStandardHelpOptions = true,
    description = "Runs a benchmark on nodes that it starts on this machine.",
    subcommands = {
      FailoverBenchCommand.class,
      QueueBenchCommand.class,
      OverloadBenchCommand.class,
      ComparisonBenchCommand.class,
      PurchaseBenchCommand.class,
      PgbenchCommand.class,
      OpeningBenchCommand.class,
      ReportCommand.class,
      RushBenchCommand.class,
      StripeBenchCommand.class,
      TourBenchCommand.class,
      WaitsBenchCommand.class,
      WatchersBenchCommand.class,
      YearsBenchCommand.class
    })
public final class BenchCommand {}
