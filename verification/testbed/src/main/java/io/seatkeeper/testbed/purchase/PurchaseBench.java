package io.seatkeeper.testbed.purchase;

import io.seatkeeper.testbed.harness.CpuMeter;
import io.seatkeeper.testbed.load.OnSaleException;
import io.seatkeeper.testbed.purchase.PurchaseReport.Figure;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.HdrHistogram.Histogram;

/** Measures purchases on several systems in turns, so that the machine's changes affect all. */
public final class PurchaseBench {

  public static final int CLIENTS = 64;

  private static final int FEW_CLIENTS = 4;

  /** A system is warm when its JIT compilers take less than this share of a core. */
  private static final double WARM_SHARE = 0.1;

  private final Options options;
  private final Consumer<String> progress;

  /**
   * The benchmark's options.
   *
   * @param purchases in each measurement
   * @param warm the longest warm-up of a system
   * @param paidOnly whether a measurement ends with the last payment
   * @param eachStep whether to also measure the CPU time of each step
   */
  public record Options(
      int purchases,
      int turns,
      Duration warm,
      List<PurchaseWorkload> workloads,
      boolean paidOnly,
      boolean eachStep) {}

  PurchaseBench(Options options, Consumer<String> progress) {
    this.options = options;
    this.progress = progress;
  }

  /**
   * Returns a report for each workload.
   *
   * @throws IOException if a step fails, a seat is sold twice, or an email or a webhook is missing
   */
  List<PurchaseReport> measure(List<PurchaseTarget> targets)
      throws IOException, OnSaleException, InterruptedException {
    for (PurchaseTarget target : targets) {
      warm(target);
    }
    List<PurchaseReport> reports =
        options.workloads().stream()
            .map(workload -> new PurchaseReport(options, workload))
            .toList();
    for (int turn = 1; turn <= options.turns(); turn++) {
      progress.accept("Turn " + turn + " of " + options.turns() + " ...");
      for (PurchaseReport report : reports) {
        for (PurchaseTarget target : targets) {
          takeTurn(target, report);
        }
      }
    }
    return reports;
  }

  private void takeTurn(PurchaseTarget target, PurchaseReport report)
      throws IOException, OnSaleException, InterruptedException {
    double rate = measurePurchases(target, report);
    progress.accept(
        String.format(
            Locale.ROOT, "  %s, %s: %,.0f paid/s", target.system(), report.workload(), rate));
    if (options.eachStep()) {
      measureSteps(target, report);
    }
    settle(target);
  }

  /** No system's backlog may run during the next measurement. */
  private void settle(PurchaseTarget target) throws IOException, InterruptedException {
    target.deployment().finishPurchases();
    if (!CpuMeter.awaitIdle(target.processes())) {
      progress.accept(target.system() + " is still busy, which slows the next measurement.");
    }
  }

  void warm(PurchaseTarget target) throws IOException, OnSaleException, InterruptedException {
    progress.accept("Warming up " + target.system() + " ...");
    long endNanos = System.nanoTime() + options.warm().toNanos();
    double share = 1;
    while (share > WARM_SHARE && System.nanoTime() - endNanos < 0) {
      CpuMeter meter = new CpuMeter(target.processes());
      if (target.deployment() instanceof SeatkeeperDeployment nodes) {
        warmLog(target, nodes);
      }
      for (PurchaseWorkload workload : options.workloads()) {
        measurePurchases(target, new PurchaseReport(options, workload));
      }
      share = meter.compilingShare();
      target.deployment().finishPurchases();
    }
    settle(target);
    if (share > WARM_SHARE && options.warm().isPositive()) {
      progress.accept(
          "%s still compiles with %d %% of a core: a longer --warm is fairer."
              .formatted(target.system(), Math.round(100 * share)));
    }
  }

  /** Many clients share few log entries, so the code that runs once per entry would stay cold. */
  private void warmLog(PurchaseTarget target, SeatkeeperDeployment nodes)
      throws IOException, OnSaleException, InterruptedException {
    try (PurchaseLoad load = new PurchaseLoad(target, FEW_CLIENTS)) {
      load.run(
          nodes.prepare(options.purchases() / FEW_CLIENTS, options.workloads().getFirst()),
          nodes.stepsUpToPayment());
    }
  }

  /**
   * Clients pay for one purchase after another, with the node's background work beside them.
   * Returns the paid purchases per second.
   */
  private double measurePurchases(PurchaseTarget target, PurchaseReport report)
      throws IOException, OnSaleException, InterruptedException {
    PurchaseSystem system = target.system();
    List<Purchase> purchases = target.deployment().prepare(options.purchases(), report.workload());
    try (PurchaseLoad load = new PurchaseLoad(target, CLIENTS)) {
      CpuMeter meter = new CpuMeter(target.processes());
      Map<PurchaseStep, Histogram> latencies =
          load.run(purchases, target.deployment().stepsUpToPayment());
      double purchaseRate = purchases.size() / meter.elapsedSeconds();
      report.add(system, Figure.PAID_PER_SECOND, purchaseRate);
      report.add(system, Figure.JIT_PERCENT, 100 * meter.compilingShare());
      report.addLatencies(system, latencies);
      if (!options.paidOnly() && target.deployment() instanceof SeatkeeperDeployment nodes) {
        report.addLatencies(system, load.run(purchases, List.of(PurchaseStep.TICKETS)));
        nodes.finishPurchases();
        report.add(system, Figure.COMPLETE_PER_SECOND, purchases.size() / meter.elapsedSeconds());
      }
      report.add(system, Figure.CPU_MICROS, meter.microsEach(purchases.size()));
      return purchaseRate;
    }
  }

  /** All purchases take one step before any takes the next, which separates the steps' costs. */
  private void measureSteps(PurchaseTarget target, PurchaseReport report)
      throws IOException, OnSaleException, InterruptedException {
    List<Purchase> purchases = target.deployment().prepare(options.purchases(), report.workload());
    if (target.deployment() instanceof SeatkeeperDeployment nodes) {
      nodes.mails().pause(true);
      nodes.pauseWebhook(true);
    }
    try (PurchaseLoad load = new PurchaseLoad(target, CLIENTS)) {
      for (PurchaseStep step : target.deployment().stepsUpToPayment()) {
        measureCpu(target, step, report, () -> load.run(purchases, List.of(step)));
      }
      if (target.deployment() instanceof SeatkeeperDeployment nodes) {
        PurchaseStep tickets = PurchaseStep.TICKETS;
        measureCpu(target, tickets, report, () -> load.run(purchases, List.of(tickets)));
        measureCpu(
            target,
            PurchaseStep.WEBHOOK,
            report,
            () -> {
              nodes.pauseWebhook(false);
              nodes.webhooks().await(nodes.purchases());
            });
        measureCpu(
            target,
            PurchaseStep.MAIL,
            report,
            () -> {
              nodes.mails().pause(false);
              nodes.mails().await(nodes.purchases());
            });
      }
    }
  }

  @FunctionalInterface
  private interface Phase {
    void run() throws IOException, OnSaleException, InterruptedException;
  }

  private void measureCpu(
      PurchaseTarget target, PurchaseStep step, PurchaseReport report, Phase phase)
      throws IOException, OnSaleException, InterruptedException {
    CpuMeter meter = new CpuMeter(target.processes());
    phase.run();
    report.addCpu(target.system(), step, meter.microsEach(options.purchases()));
  }
}
