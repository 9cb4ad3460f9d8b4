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

/** The results of {@code bench purchase}. Each figure is the median of the turns. */
final class PurchaseReport {
  private static final double MICROS_PER_MILLI = 1e3;

  private final PurchaseBench.Options options;
  private final Set<PurchaseSystem> systems = EnumSet.noneOf(PurchaseSystem.class);
  private final Map<Key, List<Double>> values = new HashMap<>();

  enum Figure {
    PAID_PER_SECOND,
    COMPLETE_PER_SECOND,
    CPU_MICROS,
    P50_MILLIS,
    P99_MILLIS,
    HOLD_P99_MILLIS,
    BACKLOG_HOLD_P99_MILLIS,
    /** Emails that were still pending after the holds. */
    BACKLOG_LEFT
  }

  /**
   * @param step null for a whole purchase
   */
  private record Key(PurchaseSystem system, @Nullable PurchaseStep step, Figure figure) {}

  PurchaseReport(PurchaseBench.Options options) {
    this.options = options;
  }

  void add(PurchaseSystem system, Figure figure, double value) {
    add(new Key(system, null, figure), value);
  }

  void addCpu(PurchaseSystem system, PurchaseStep step, double micros) {
    add(new Key(system, step, Figure.CPU_MICROS), micros);
  }

  void addLatencies(PurchaseSystem system, Map<PurchaseStep, Histogram> micros) {
    micros.forEach(
        (step, its) -> {
          add(
              new Key(system, step, Figure.P50_MILLIS),
              its.getValueAtPercentile(50) / MICROS_PER_MILLI);
          add(
              new Key(system, step, Figure.P99_MILLIS),
              its.getValueAtPercentile(99) / MICROS_PER_MILLI);
        });
  }

  private void add(Key key, double value) {
    systems.add(key.system);
    values.computeIfAbsent(key, _ -> new ArrayList<>()).add(value);
  }

  /** NaN if it was not measured. */
  double median(PurchaseSystem system, @Nullable PurchaseStep step, Figure figure) {
    List<Double> measured = values.get(new Key(system, step, figure));
    return measured == null ? Double.NaN : Median.of(measured);
  }

  String text() {
    List<String> lines = new ArrayList<>();
    lines.add(
        String.format(
            Locale.ROOT,
            "%n%d clients, %,d purchases in each turn, medians of %d turns",
            options.clients(),
            options.purchases(),
            options.turns()));
    lines.add(formatRow("", "paid/s", "x postgres", "complete/s", "CPU (us)", "in holds"));
    systems.forEach(system -> lines.add(summary(system)));
    for (PurchaseSystem system : systems) {
      lines.add("");
      lines.add(formatRow(system.toString(), "p50 (ms)", "p99 (ms)", "CPU (us)"));
      for (PurchaseStep step : PurchaseStep.values()) {
        if (values.containsKey(new Key(system, step, Figure.CPU_MICROS))) {
          lines.add(
              formatRow(
                  "  " + step,
                  formatNumber(median(system, step, Figure.P50_MILLIS), 1),
                  formatNumber(median(system, step, Figure.P99_MILLIS), 1),
                  formatNumber(median(system, step, Figure.CPU_MICROS), 0)));
        }
      }
      if (values.containsKey(new Key(system, null, Figure.BACKLOG_LEFT))) {
        lines.add(formatBacklog(system));
      }
    }
    return String.join(System.lineSeparator(), lines);
  }

  private String summary(PurchaseSystem system) {
    double paid = median(system, null, Figure.PAID_PER_SECOND);
    double cpu = median(system, null, Figure.CPU_MICROS);
    return formatRow(
        system.toString(),
        formatNumber(paid, 0),
        formatNumber(paid / median(system.peer(), null, Figure.PAID_PER_SECOND), 2),
        formatNumber(median(system, null, Figure.COMPLETE_PER_SECOND), 0),
        formatNumber(cpu, 0),
        formatNumber(cpu / median(system, PurchaseStep.HOLD, Figure.CPU_MICROS), 0));
  }

  private String formatBacklog(PurchaseSystem system) {
    double without = median(system, null, Figure.HOLD_P99_MILLIS);
    double with = median(system, null, Figure.BACKLOG_HOLD_P99_MILLIS);
    return String.format(
        Locale.ROOT,
        "  hold p99: %.1f ms without pending emails, %.1f ms with %,d (%.2f x); %,.0f were left",
        without,
        with,
        options.pendingMails(),
        with / without,
        median(system, null, Figure.BACKLOG_LEFT));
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
