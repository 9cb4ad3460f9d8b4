package io.seatkeeper.testbed.report;

import io.seatkeeper.server.cli.ProgramClasspath;
import io.seatkeeper.testbed.comparison.BenchmarkedSystemKind;
import io.seatkeeper.testbed.comparison.ComparisonBench;
import io.seatkeeper.testbed.comparison.ComparisonReport;
import io.seatkeeper.testbed.driver.ClosedLoopDriver.Measurement;
import io.seatkeeper.testbed.load.OnSaleException;
import io.seatkeeper.testbed.report.Table.Row;
import java.io.IOException;
import java.util.List;

/** Holds and releases beside PostgreSQL and Redis. */
final class HoldTable {
  /** Few clients wait for the disk; many share its writes. */
  private static final List<Integer> CLIENTS = List.of(16, 256);

  private static final List<Contender> CONTENDERS =
      List.of(
          new Contender("One node", BenchmarkedSystemKind.SEATKEEPER1),
          new Contender("PostgreSQL", BenchmarkedSystemKind.POSTGRES),
          new Contender("Redis", BenchmarkedSystemKind.REDIS),
          new Contender("Three nodes", BenchmarkedSystemKind.SEATKEEPER3),
          new Contender("PostgreSQL, two standbys", BenchmarkedSystemKind.POSTGRES3));

  private record Contender(String label, BenchmarkedSystemKind system) {
    Row row(ComparisonReport report) {
      return new Row(
          label,
          CLIENTS.stream()
              .map(clients -> report.turns(system, clients))
              .map(turns -> Spread.of(turns, Measurement::perSecond))
              .toList());
    }
  }

  private HoldTable() {}

  static List<Table> measure(RunContext run)
      throws IOException, OnSaleException, InterruptedException {
    ComparisonBench.Options options =
        new ComparisonBench.Options(
            CONTENDERS.stream().map(Contender::system).toList(),
            CLIENTS,
            run.size(2, 1),
            run.size(5, 2),
            run.size(12, 0),
            ProgramClasspath.STARTERS);
    ComparisonReport report =
        new ComparisonBench(options, run.progress()).measure(run.launcher().cleanup());
    return List.of(
        new Table(
            "Holds",
            "Hold and release requests per second; "
                + options.windows()
                + " turns of "
                + options.seconds()
                + " s.",
            CLIENTS.stream().map(clients -> clients + " clients").toList(),
            CONTENDERS.stream().map(contender -> contender.row(report)).toList()));
  }
}
