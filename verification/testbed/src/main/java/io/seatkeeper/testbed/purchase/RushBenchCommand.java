package io.seatkeeper.testbed.purchase;

import io.seatkeeper.server.cli.ProgramClasspath;
import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.config.NumberBounds;
import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import io.seatkeeper.testbed.harness.NodeLauncher;
import io.seatkeeper.testbed.harness.ThreadProfile;
import io.seatkeeper.testbed.load.Median;
import io.seatkeeper.testbed.load.OnSaleException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.SequencedMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures how steady a long sale is, and which threads its CPU time goes to. */
@Command(
    name = "rush",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Sells without a pause on new nodes, and prints the paid purchases of every ten seconds, the"
          + " CPU time by thread, and how long the first search then takes.",
      "Purchases are those of bench purchase --paid-only, but their emails and webhooks are not"
          + " awaited. Requires Linux, an otherwise idle machine and, for three nodes, HAProxy."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {"0:measured", "2:invalid usage, or a node failed"})
public final class RushBenchCommand implements Callable<Integer> {
  private static final Duration WINDOW = Duration.ofSeconds(10);
  private static final double STEADY_TARGET = 0.8;
  private static final double COLD_TARGET = 0.6;

  /** The first purchases, on cold nodes. */
  private static final int COLD = 20_000;

  private static final int MAX_PURCHASES = 2_000_000;
  private static final double NANOS_PER_SECOND = 1e9;

  @Option(
      names = "--nodes",
      defaultValue = "3",
      description = "1, or 3 behind HAProxy (default: ${DEFAULT-VALUE}).")
  private int size;

  @Option(
      names = "--warm",
      paramLabel = "PURCHASES",
      defaultValue = "100000",
      description =
          "The purchases after the cold ones, which warm the nodes up (default:"
              + " ${DEFAULT-VALUE}).")
  private int warm;

  @Option(
      names = "--purchases",
      defaultValue = "500000",
      description = "The last purchases, on warm nodes (default: ${DEFAULT-VALUE}).")
  private int purchases;

  /**
   * One part of the sale.
   *
   * @param windows the purchases per second in each whole window
   */
  private record Part(double perSecond, List<Double> windows) {}

  @Override
  public Integer call() throws InterruptedException {
    if (size != 1 && size != 3) {
      throw new CommandException(ExitCode.USAGE, "--nodes must be 1 or 3.");
    }
    NumberBounds.check("--warm", warm, 1, MAX_PURCHASES);
    NumberBounds.check("--purchases", purchases, 1, MAX_PURCHASES);
    return NodeLauncher.runCommand("seatkeeper-rush-", launcher -> measure(launcher.cleanup()));
  }

  private int measure(ShutdownCleanup cleanup)
      throws IOException, OnSaleException, InterruptedException {
    SeatkeeperDeployment nodes =
        SeatkeeperDeployment.start(size, ProgramClasspath.STARTERS, cleanup);
    PurchaseTarget target = nodes.target(cleanup);
    List<Purchase> allPurchases = nodes.prepare(COLD + warm + purchases, PurchaseWorkload.RANDOM);
    Part first;
    Part last;
    try (PurchaseLoad load = new PurchaseLoad(target, PurchaseBench.CLIENTS)) {
      first = sell("Cold", target, load, allPurchases.subList(0, COLD));
      sell("Warming", target, load, allPurchases.subList(COLD, COLD + warm));
      last = sell("Warm", target, load, allPurchases.subList(COLD + warm, allPurchases.size()));
    }
    long beganNanos = System.nanoTime();
    nodes.findBuyer(allPurchases.getLast());
    System.out.printf(
        Locale.ROOT,
        "%nThe last buyer was found after %.1f s.%n",
        (System.nanoTime() - beganNanos) / NANOS_PER_SECOND);
    System.out.println(
        PurchaseReport.formatTarget(
            "Cold against warm", first.perSecond / last.perSecond, COLD_TARGET));
    if (!last.windows.isEmpty()) {
      System.out.println(
          PurchaseReport.formatTarget(
              "The worst warm window against the median",
              Collections.min(last.windows) / Median.of(last.windows),
              STEADY_TARGET));
    }
    return ExitCode.OK;
  }

  private static Part sell(
      String name, PurchaseTarget target, PurchaseLoad load, List<Purchase> purchases)
      throws IOException {
    System.out.printf(Locale.ROOT, "%n%s, %,d purchases:", name, purchases.size());
    ThreadProfile profile = new ThreadProfile(processesOf(target));
    Windows windows = new Windows();
    load.setFinishedListener(windows::count);
    load.run(purchases, PurchaseStep.TWO_REQUESTS);
    double rate = purchases.size() * NANOS_PER_SECOND / (System.nanoTime() - windows.beganNanos);
    System.out.printf(
        Locale.ROOT,
        "%n%,.0f paid/s. CPU microseconds per purchase:%n%s%n",
        rate,
        profile.table(purchases.size()));
    return new Part(rate, windows.rates);
  }

  private static SequencedMap<String, Long> processesOf(PurchaseTarget target) {
    SequencedMap<String, Long> processes = new LinkedHashMap<>();
    target
        .deployment()
        .processes()
        .forEach(pid -> processes.put("n" + (processes.size() + 1), pid));
    target.proxies().forEach(pid -> processes.put("proxy", pid));
    return processes;
  }

  /** Counts purchases, and prints each window's rate when it has ended. */
  private static final class Windows {
    final long beganNanos = System.nanoTime();
    final List<Double> rates = new ArrayList<>();
    private int counted;

    void count() {
      while ((System.nanoTime() - beganNanos) / WINDOW.toNanos() > rates.size()) {
        rates.add((double) counted / WINDOW.toSeconds());
        System.out.printf(Locale.ROOT, " %,.0f", rates.getLast());
        counted = 0;
      }
      counted++;
    }
  }
}
