package io.seatkeeper.testbed.purchase;

import io.seatkeeper.testbed.load.Median;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * The results of {@code bench purchase} for one workload. Each figure is the median of the turns.
 */
public final class PurchaseReport {
  private static final double MICROS_PER_MILLI = 1e3;

  static final String PEERS =
      """
      postgres and postgres3 commit five times per purchase, without HTTP or idempotency records:
        hold; order; buyer; booking; capture and outbox entry.
      service1 and service3 take Seatkeeper's two requests, and commit three times:
        hold, order and stored response; buyer and booking; capture, outbox entry and stored response.
      A commit is on the primary's disk and, with two standbys, on one of theirs. These peers send no
      emails or webhooks, keep no audit log, and their best available seats need not be adjacent.\
      """;

  private static final List<Target> TARGETS =
      List.of(
          new Target(
              PurchaseWorkload.RANDOM, PurchaseSystem.SEATKEEPER1, PurchaseSystem.POSTGRES, 2.5),
          new Target(PurchaseWorkload.RANDOM, PurchaseSystem.HAPROXY3, PurchaseSystem.POSTGRES3, 2),
          new Target(
              PurchaseWorkload.RANDOM, PurchaseSystem.HAPROXY3, PurchaseSystem.SERVICE3, 1.25),
          new Target(PurchaseWorkload.BEST, PurchaseSystem.HAPROXY3, PurchaseSystem.SERVICE3, 3));

  private final PurchaseBench.Options options;
  private final PurchaseWorkload workload;
  private final Set<PurchaseSystem> systems = EnumSet.noneOf(PurchaseSystem.class);
  private final Map<Key, List<Double>> values = new HashMap<>();

  private record Target(
      PurchaseWorkload workload, PurchaseSystem system, PurchaseSystem peer, double ratio) {}

  public enum Figure {
    PAID_PER_SECOND,
    COMPLETE_PER_SECOND,
    CPU_MICROS,
    /** The share of a core that JIT compilers took until the last payment. */
    JIT_PERCENT,
    P50_MILLIS,
    P99_MILLIS
  }

  /**
   * @param step null for a whole purchase
   */
  private record Key(PurchaseSystem system, @Nullable PurchaseStep step, Figure figure) {}

  PurchaseReport(PurchaseBench.Options options, PurchaseWorkload workload) {
    this.workload = workload;
    this.options = options;
  }

  PurchaseWorkload workload() {
    return workload;
  }

  void add(PurchaseSystem system, Figure figure, double value) {
    add(new Key(system, null, figure), value);
  }

  void addCpu(PurchaseSystem system, PurchaseStep step, double micros) {
    add(new Key(system, step, Figure.CPU_MICROS), micros);
  }

  void addLatencies(PurchaseSystem system, Map<PurchaseStep, Histogram> micros) {
    micros.forEach((step, samples) -> {
      add(
          new Key(system, step, Figure.P50_MILLIS),
          samples.getValueAtPercentile(50) / MICROS_PER_MILLI);
      add(
          new Key(system, step, Figure.P99_MILLIS),
          samples.getValueAtPercentile(99) / MICROS_PER_MILLI);
    });
  }

  private void add(Key key, double value) {
    systems.add(key.system);
    values.computeIfAbsent(key, _ -> new ArrayList<>()).add(value);
  }

  /** Returns a figure of whole purchases for each turn; empty if it was not measured. */
  public List<Double> turns(PurchaseSystem system, Figure figure) {
    return List.copyOf(values.getOrDefault(new Key(system, null, figure), List.of()));
  }

  /** NaN if it was not measured. */
  double median(PurchaseSystem system, @Nullable PurchaseStep step, Figure figure) {
    List<Double> samples = values.get(new Key(system, step, figure));
    return samples == null ? Double.NaN : Median.of(samples);
  }

  String text() {
    List<String> lines = new ArrayList<>();
    lines.add(
        String.format(
            Locale.ROOT,
            "%n%s: %d clients, %,d purchases in each turn, medians of %d turns",
            workload.title,
            PurchaseBench.CLIENTS,
            options.purchases(),
            options.turns()));
    lines.add(
        formatRow("", "paid/s", "x postgres", "x service", "complete/s", "CPU (us)", "JIT (%)"));
    systems.forEach(system -> lines.add(summary(system)));
    for (Target target : TARGETS) {
      double ratio = paidRatio(target.system, target.peer);
      if (target.workload == workload && Double.isFinite(ratio)) {
        lines.add(formatTarget(target.system + " against " + target.peer, ratio, target.ratio));
      }
    }
    for (PurchaseSystem system : systems) {
      lines.add("");
      lines.add(formatRow(system.toString(), "p50 (ms)", "p99 (ms)", "CPU (us)"));
      for (PurchaseStep step : PurchaseStep.values()) {
        if (values.containsKey(new Key(system, step, Figure.CPU_MICROS))
            || values.containsKey(new Key(system, step, Figure.P50_MILLIS))) {
          lines.add(
              formatRow(
                  "  " + step,
                  formatNumber(median(system, step, Figure.P50_MILLIS), 1),
                  formatNumber(median(system, step, Figure.P99_MILLIS), 1),
                  formatNumber(median(system, step, Figure.CPU_MICROS), 0)));
        }
      }
    }
    return String.join(System.lineSeparator(), lines);
  }

  private String summary(PurchaseSystem system) {
    return formatRow(
        system.toString(),
        formatNumber(median(system, null, Figure.PAID_PER_SECOND), 0),
        formatNumber(paidRatio(system, system.peer()), 2),
        formatNumber(paidRatio(system, system.service()), 2),
        formatNumber(median(system, null, Figure.COMPLETE_PER_SECOND), 0),
        formatNumber(median(system, null, Figure.CPU_MICROS), 0),
        formatNumber(median(system, null, Figure.JIT_PERCENT), 0));
  }

  private double paidRatio(PurchaseSystem system, PurchaseSystem peer) {
    return median(system, null, Figure.PAID_PER_SECOND)
        / median(peer, null, Figure.PAID_PER_SECOND);
  }

  static String formatTarget(String name, double ratio, double target) {
    return String.format(
        Locale.ROOT,
        "%s: %.2f x (target %.2f x, %s)",
        name,
        ratio,
        target,
        ratio >= target ? "met" : "missed");
  }

  private static String formatNumber(double value, int decimals) {
    return Double.isFinite(value) ? String.format(Locale.ROOT, "%,." + decimals + "f", value) : "-";
  }

  static String formatRow(String name, String... cells) {
    StringBuilder row = new StringBuilder("%-12s".formatted(name));
    for (String cell : cells) {
      row.append("%12s".formatted(cell));
    }
    return row.toString();
  }
}
