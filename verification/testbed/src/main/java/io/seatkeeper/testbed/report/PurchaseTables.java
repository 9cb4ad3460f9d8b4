package io.seatkeeper.testbed.report;

import io.seatkeeper.testbed.load.OnSaleException;
import io.seatkeeper.testbed.purchase.PurchaseBench;
import io.seatkeeper.testbed.purchase.PurchaseReport;
import io.seatkeeper.testbed.purchase.PurchaseReport.Figure;
import io.seatkeeper.testbed.purchase.PurchaseSetup;
import io.seatkeeper.testbed.purchase.PurchaseSystem;
import io.seatkeeper.testbed.purchase.PurchaseWorkload;
import io.seatkeeper.testbed.report.Table.Row;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;

/** Paid and complete purchases. They share a run, because its warm-up is the longest of all. */
final class PurchaseTables {
  private static final double MICROS_PER_MILLI = 1e3;
  private static final List<PurchaseSystem> ONE_NODE =
      List.of(PurchaseSystem.SEATKEEPER1, PurchaseSystem.POSTGRES, PurchaseSystem.SERVICE1);
  private static final List<PurchaseSystem> THREE_NODES =
      List.of(PurchaseSystem.HAPROXY3, PurchaseSystem.POSTGRES3, PurchaseSystem.SERVICE3);

  private PurchaseTables() {}

  static List<Table> measure(RunContext run)
      throws IOException, OnSaleException, InterruptedException {
    PurchaseBench.Options options =
        new PurchaseBench.Options(
            run.size(2_000, 100),
            run.size(5, 2),
            Duration.ofSeconds(run.size(300, 0)),
            List.of(PurchaseWorkload.RANDOM, PurchaseWorkload.BEST),
            /* paidOnly= */ false,
            /* eachStep= */ false);
    EnumSet<PurchaseSystem> systems = EnumSet.copyOf(ONE_NODE);
    systems.addAll(THREE_NODES);
    List<PurchaseReport> reports =
        new PurchaseSetup(null, run.progress()).measure(systems, options, run.launcher().cleanup());
    PurchaseReport random = reports.getFirst();
    PurchaseReport best = reports.getLast();
    return List.of(
        new Table(
            "Paid purchases",
            String.format(
                Locale.ROOT,
                "Purchases per second; %d clients, %d turns of %,d.",
                PurchaseBench.CLIENTS,
                options.turns(),
                options.purchases()),
            List.of("Seatkeeper", "PostgreSQL", "Thin service"),
            List.of(
                paid("One node, random seats", random, ONE_NODE),
                paid("One node, best available", best, ONE_NODE),
                paid("Three nodes, random seats", random, THREE_NODES),
                paid("Three nodes, best available", best, THREE_NODES))),
        new Table(
            "Complete purchases",
            "The same run, random seats.",
            List.of("Purchases/s", "CPU ms/purchase", "JIT while paying, % of a core"),
            List.of(
                complete("One node", random, PurchaseSystem.SEATKEEPER1),
                complete("Three nodes", random, PurchaseSystem.HAPROXY3))));
  }

  private static Row paid(String label, PurchaseReport report, List<PurchaseSystem> systems) {
    return new Row(
        label,
        systems.stream()
            .map(system -> new Spread(report.turns(system, Figure.PAID_PER_SECOND)))
            .toList());
  }

  private static Row complete(String label, PurchaseReport report, PurchaseSystem system) {
    return Row.of(
        label,
        new Spread(report.turns(system, Figure.COMPLETE_PER_SECOND)),
        Spread.of(report.turns(system, Figure.CPU_MICROS), micros -> micros / MICROS_PER_MILLI),
        new Spread(report.turns(system, Figure.JIT_PERCENT)));
  }
}
