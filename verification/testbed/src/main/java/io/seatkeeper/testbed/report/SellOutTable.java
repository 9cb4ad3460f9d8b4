package io.seatkeeper.testbed.report;

import io.seatkeeper.server.charts.demo.BenchmarkVenue;
import io.seatkeeper.server.charts.demo.DemoArena;
import io.seatkeeper.testbed.bench.SellOutBench;
import io.seatkeeper.testbed.load.LoadReport;
import io.seatkeeper.testbed.load.OnSaleException;
import io.seatkeeper.testbed.report.Table.Row;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/** The time that simulated buyers take to sell out a venue, on one node and on three. */
final class SellOutTable {

  private SellOutTable() {}

  static List<Table> measure(RunContext run)
      throws IOException, OnSaleException, InterruptedException {
    int buyers = run.size(2_000, 50);
    int turns = run.size(3, 2);
    byte[] chart = run.quick() ? BenchmarkVenue.small() : DemoArena.drawing();
    List<List<LoadReport>> sales =
        new SellOutBench(chart, buyers, run.progress())
            .measure(List.of(run.startCluster(1), run.startCluster(3)), turns, run.size(15, 0));
    return List.of(
        new Table(
            "Time to sell out",
            String.format(
                Locale.ROOT,
                "%,d seats, %,d buyers, %d turns. " + RunContext.COMPILER_NOTE,
                sales.getFirst().getFirst().seats(),
                buyers,
                turns),
            List.of("Seconds", "Hold p50, ms", "Hold p99, ms"),
            List.of(row("One node", sales.getFirst()), row("Three nodes", sales.getLast()))));
  }

  private static Row row(String label, List<LoadReport> sales) {
    return Row.of(
        label,
        Spread.of(sales, LoadReport::seconds),
        Spread.of(sales, LoadReport::holdP50Millis),
        Spread.of(sales, LoadReport::holdP99Millis));
  }
}
