package io.seatkeeper.testbed.waits;

import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.testbed.harness.NodeLauncher;
import io.seatkeeper.testbed.load.OnSaleException;
import io.seatkeeper.testbed.waits.WaitsBench.Timing;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints one table of everything that users wait for besides a purchase. */
@Command(
    name = "waits",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Times what users wait for besides a purchase, through HTTP and the command line: box office,"
          + " search, settlements, exports, tickets, emails, check-in, imports, commands and"
          + " start-up. A new node makes a small sale, and another one a sale ten times as large.",
      "Requires Linux and an otherwise idle machine."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {"0:measured", "2:invalid usage, or a request failed"})
public final class WaitsBenchCommand implements Callable<Integer> {
  private static final int FACTOR = 10;
  private static final int ORDERS = 5_000;
  private static final int QUICK_ORDERS = 100;
  private static final Duration PER_ROW = Duration.ofSeconds(1);
  private static final String ROW = "%-33s%s  %s %7s%n";
  private static final String FIGURES = "%9s%9s%9s%9s";

  @Option(
      names = "--only",
      paramLabel = "TEXT",
      description = "After the sale, times only the rows whose names contain this text.")
  private String only = "";

  @Option(
      names = "--quick",
      description = "Checks that every row works: " + QUICK_ORDERS + " orders, and one call each.")
  private boolean quick;

  @Override
  public Integer call() throws InterruptedException {
    int largeSize = quick ? QUICK_ORDERS : ORDERS;
    return NodeLauncher.runCommand(
        "seatkeeper-waits-",
        launcher -> {
          Map<String, Timing> ofSmall = measure(launcher.inSubfolder("small"), largeSize / FACTOR);
          print(largeSize, ofSmall, measure(launcher.inSubfolder("large"), largeSize));
          return ExitCode.OK;
        });
  }

  private Map<String, Timing> measure(NodeLauncher launcher, int size)
      throws IOException, OnSaleException, InterruptedException {
    System.out.printf(Locale.ROOT, "Measuring with %,d orders ...%n", size);
    return new WaitsBench(new WaitsNode(launcher), quick ? Duration.ZERO : PER_ROW, only)
        .measure(size);
  }

  private static void print(
      int size, Map<String, Timing> smallTimings, Map<String, Timing> largeTimings) {
    String headings = String.format(FIGURES, "first", "its CPU", "median", "its CPU");
    System.out.printf(ROW, "", title(size / FACTOR), title(size), "");
    System.out.printf(ROW, "Milliseconds", headings, headings, "growth");
    smallTimings.forEach((name, ofSmall) -> {
      Timing ofLarge = Objects.requireNonNull(largeTimings.get(name));
      double growth = ofLarge.median().cpu() / ofSmall.median().cpu();
      System.out.printf(ROW, name, figures(ofSmall), figures(ofLarge), format(growth));
    });
    System.out.println(
        "CPU time is the node's, without its JIT compilers. Growth is that of the median CPU time,"
            + " for ten times the data.");
  }

  private static String title(int size) {
    return String.format(Locale.ROOT, "%,29d orders", size);
  }

  private static String figures(Timing timing) {
    return String.format(
        FIGURES,
        format(timing.first().wall()),
        format(timing.first().cpu()),
        format(timing.median().wall()),
        format(timing.median().cpu()));
  }

  private static String format(double figure) {
    return String.format(Locale.ROOT, figure < 100 ? "%.1f" : "%,.0f", figure);
  }
}
