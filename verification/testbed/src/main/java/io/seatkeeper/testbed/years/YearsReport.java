package io.seatkeeper.testbed.years;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A scenario's costs with a tenth of its history, and with all of it.
 *
 * @param costs those that the target applies to
 * @param others those that are only shown
 * @param loadPerCore the machine's load average after the requests, divided by its cores
 */
record YearsReport(HistoryPlan plan, List<Cost> costs, List<Cost> others, double loadPerCore) {
  static final double MAX_RATIO = 1.5;

  /** The two nodes and their JIT compilers alone stay below this. */
  private static final double BUSY_LOAD = 2;

  private static final String COUNT = "%-30s %,12d %,12d";

  record Cost(String name, String unit, double tenth, double whole, String note) {
    boolean grows() {
      return whole > MAX_RATIO * tenth;
    }
  }

  boolean ok() {
    return costs.stream().noneMatch(Cost::grows);
  }

  String text() {
    BusinessRate rate = plan.rate();
    List<String> lines = new ArrayList<>();
    lines.add(
        String.format(
            Locale.ROOT,
            "%nThe %s, with a heap of %d MB, pictures of %d KB, and %,d events on sale",
            plan.name(),
            YearsNodeProcess.HEAP_MB,
            plan.pictureBytes() / 1024,
            rate.roundsAhead() * rate.events()));
    lines.add(
        String.format(Locale.ROOT, "%-30s %12s %12s %6s", "", "a tenth", "the whole", "ratio"));
    lines.add(String.format(Locale.ROOT, COUNT, "days", days(plan.tenth()), days(plan)));
    lines.add(formatCount("past events", rate.events()));
    lines.add(formatCount("their orders", (long) rate.events() * rate.orders()));
    lines.add(formatCount("their scans", (long) rate.events() * rate.tickets()));
    costs.forEach(cost -> lines.add(formatCost(cost, cost.grows() ? "GROWS" : "")));
    lines.add("Without a target:");
    others.forEach(cost -> lines.add(formatCost(cost, "")));
    lines.add("Restarts begin at a fresh snapshot. Latencies are medians after a warm-up.");
    if (loadPerCore > BUSY_LOAD) {
      lines.add(
          String.format(
              Locale.ROOT,
              "The machine was busy (load %.1f per core). Waiting for a core adds to both times,"
                  + " and can hide growth.",
              loadPerCore));
    }
    lines.add(
        ok()
            ? String.format(
                Locale.ROOT, "All %d costs stay within %.1f times.", costs.size(), MAX_RATIO)
            : String.format(
                Locale.ROOT,
                "%d of %d costs grow by more than %.1f times.",
                costs.stream().filter(Cost::grows).count(),
                costs.size(),
                MAX_RATIO));
    return String.join(System.lineSeparator(), lines);
  }

  private static long days(HistoryPlan plan) {
    return Duration.between(plan.start(), plan.soldAt(plan.pastRounds())).toDays();
  }

  private String formatCount(String name, long perRound) {
    return String.format(
        Locale.ROOT,
        COUNT,
        name,
        perRound * plan.tenth().pastRounds(),
        perRound * plan.pastRounds());
  }

  private static String formatCost(Cost cost, String verdict) {
    return String.format(
            Locale.ROOT,
            "%-30s %9.2f %-2s %9.2f %-2s %6.2f %-5s %s",
            cost.name(),
            cost.tenth(),
            cost.unit(),
            cost.whole(),
            cost.unit(),
            cost.whole() / cost.tenth(),
            verdict,
            cost.note())
        .stripTrailing();
  }
}
