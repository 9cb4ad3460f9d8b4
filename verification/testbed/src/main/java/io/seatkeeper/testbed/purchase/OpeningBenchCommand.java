package io.seatkeeper.testbed.purchase;

import io.seatkeeper.server.cli.NodeProcess;
import io.seatkeeper.server.cli.ProgramClasspath;
import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.config.NumberBounds;
import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import io.seatkeeper.testbed.harness.CpuMeter;
import io.seatkeeper.testbed.load.EventSetup;
import io.seatkeeper.testbed.load.Median;
import io.seatkeeper.testbed.load.OnSaleException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Compares the first purchases of a scheduled sale with the same nodes' warm rate. */
@Command(
    name = "opening",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Measures the first purchases of a scheduled sale on fresh nodes, against the same nodes'"
          + " warm rate. Each turn starts new nodes, schedules a sale, waits until they have warmed"
          + " themselves up, and opens it. It then keeps buying until the JVMs have stopped"
          + " compiling, and measures again.",
      "Purchases are those of bench purchase --paid-only, on one node. Requires Linux and an"
          + " otherwise idle machine. A turn takes 5 to 10 minutes on two cores."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {"0:measured", "2:invalid usage, or a node failed"})
public final class OpeningBenchCommand implements Callable<Integer> {
  private static final double TARGET = 0.8;

  /** Soon enough for nodes to start warming up. The sale is brought forward once they are ready. */
  private static final Duration LEAD_TIME = Duration.ofMinutes(14);

  private static final Duration POLL = Duration.ofSeconds(1);
  private static final Pattern READY =
      Pattern.compile("^seatkeeper_warm_up_ready(\\{.*})? 1(\\.0)?$", Pattern.MULTILINE);
  private static final int MAX_WARMING_ROUND = 3_000;

  @Option(
      names = "--purchases",
      defaultValue = "10000",
      description = "Purchases in each measurement (default: ${DEFAULT-VALUE}).")
  private int purchases;

  @Option(
      names = "--turns",
      defaultValue = "5",
      description = "Number of fresh starts; the median is reported (default: ${DEFAULT-VALUE}).")
  private int turns;

  @Option(
      names = "--warm",
      paramLabel = "SECONDS",
      defaultValue = "180",
      description =
          "The longest load between the two measurements (default: ${DEFAULT-VALUE}). It ends"
              + " earlier once the JVMs have stopped compiling.")
  private int warmSeconds;

  @Option(names = "--no-warm-up", description = "Disables the nodes' own warm-up.")
  private boolean noWarmUp;

  @Override
  public Integer call() throws InterruptedException {
    NumberBounds.check("--purchases", purchases, 1, SeatSupply.PURCHASES_PER_EVENT);
    NumberBounds.check("--turns", turns, 1, 100);
    NumberBounds.check("--warm", warmSeconds, 0, 3_600);
    List<Double> ratios = new ArrayList<>();
    for (int turn = 1; turn <= turns; turn++) {
      System.out.println("Turn " + turn + " of " + turns + " ...");
      try (ShutdownCleanup cleanup = ShutdownCleanup.atExit()) {
        ratios.add(measureRatio(cleanup));
      } catch (OnSaleException | IOException e) {
        throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
      }
    }
    String name =
        String.format(
            Locale.ROOT,
            "First %,d purchases against the warm rate, median of %d turns",
            purchases,
            turns);
    System.out.println(PurchaseReport.formatTarget(name, Median.of(ratios), TARGET));
    return ExitCode.OK;
  }

  private double measureRatio(ShutdownCleanup cleanup)
      throws IOException, OnSaleException, InterruptedException {
    NodeProcess.Surroundings surroundings =
        new NodeProcess.Surroundings(
            List.of(), Map.of("SEATKEEPER_WARM_UP", String.valueOf(!noWarmUp)));
    SeatkeeperDeployment nodes =
        SeatkeeperDeployment.start(1, 1, surroundings, "", ProgramClasspath.STARTERS, cleanup);
    PurchaseTarget target = nodes.target(cleanup);
    List<Purchase> first = nodes.prepareDraft(purchases);
    openSale(nodes, HttpPurchaseProtocol.eventKey(first.getFirst().pair));
    double opening = measureRate("first", target, first);
    PurchaseBench.Options warming =
        new PurchaseBench.Options(
            Math.min(purchases, MAX_WARMING_ROUND),
            1,
            Duration.ofSeconds(warmSeconds),
            List.of(PurchaseWorkload.RANDOM),
            true,
            false);
    new PurchaseBench(warming, line -> System.out.println("  " + line)).warm(target);
    return opening / measureRate("warm", target, nodes.prepare(purchases, PurchaseWorkload.RANDOM));
  }

  private void openSale(SeatkeeperDeployment nodes, String event)
      throws IOException, OnSaleException, InterruptedException {
    try (EventSetup setup = nodes.openSetup()) {
      if (!noWarmUp) {
        setup.scheduleSale(event, Instant.now().plus(LEAD_TIME));
        awaitWarmUp(setup);
      }
      setup.scheduleSale(event, Instant.now().plus(POLL.multipliedBy(3)));
      long deadlineNanos = System.nanoTime() + Duration.ofMinutes(1).toNanos();
      while (!setup.isOnSale(event)) {
        pause(deadlineNanos, "The sale did not open.");
      }
    }
  }

  private static void awaitWarmUp(EventSetup setup)
      throws IOException, OnSaleException, InterruptedException {
    long beganNanos = System.nanoTime();
    while (!READY.matcher(setup.read("/metrics")).find()) {
      pause(beganNanos + LEAD_TIME.toNanos(), "The node did not warm up before the sale.");
    }
    System.out.println(
        "  ready after " + Duration.ofNanos(System.nanoTime() - beganNanos).toSeconds() + " s");
  }

  private static void pause(long deadlineNanos, String failure)
      throws IOException, InterruptedException {
    if (System.nanoTime() - deadlineNanos > 0) {
      throw new IOException(failure);
    }
    Thread.sleep(POLL);
  }

  private static double measureRate(String name, PurchaseTarget target, List<Purchase> purchases)
      throws IOException {
    try (PurchaseLoad load = new PurchaseLoad(target, PurchaseBench.CLIENTS)) {
      CpuMeter meter = new CpuMeter(target.processes());
      load.run(purchases, PurchaseStep.TWO_REQUESTS);
      double rate = purchases.size() / meter.elapsedSeconds();
      System.out.printf(
          Locale.ROOT,
          "  %s: %,.0f paid/s; the JIT compilers took %.0f %% of a core%n",
          name,
          rate,
          100 * meter.compilingShare());
      return rate;
    }
  }
}
