package io.seatkeeper.testbed.rehearsal;

import io.seatkeeper.testbed.history.LinearizabilityResult;
import io.seatkeeper.testbed.load.CardPaymentAudit;
import io.seatkeeper.testbed.load.LoadReport;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The results of a rehearsal. {@code docs/internals/testing.md} explains each figure.
 *
 * @param setting what was rehearsed on
 * @param faults what befell the nodes, in order
 * @param leftOut kinds of faults that this machine or this user cannot have, with the reasons
 * @param sale the count from the outside; null when it could not be made
 * @param history null when the histories could not be read
 * @param seconds how long was sold
 * @param timeline the sale, second by second
 * @param gap the longest time in which nobody got anything although somebody asked
 * @param reasons why it is not well; empty when it is
 * @param paymentAudit what became of the money that was paid by card; null where nobody did
 */
public record RehearsalReport(
    Environment setting,
    List<InjectedFault> faults,
    List<String> leftOut,
    @Nullable LoadReport sale,
    @Nullable LinearizabilityResult history,
    double seconds,
    List<SaleTimeline.Second> timeline,
    SaleTimeline.Gap gap,
    List<String> reasons,
    @Nullable CardPaymentAudit paymentAudit) {
  public record Environment(int nodes, long seed, int cores, long diskWritesPerSecond) {}

  private static final long NOT_COUNTED = -1;

  public RehearsalReport {
    faults = List.copyOf(faults);
    leftOut = List.copyOf(leftOut);
    timeline = List.copyOf(timeline);
    reasons = List.copyOf(reasons);
  }

  public boolean ok() {
    return reasons.isEmpty();
  }

  long doubleSold() {
    return sale == null ? NOT_COUNTED : sale.doubleSold();
  }

  long lostAcks() {
    return sale == null ? NOT_COUNTED : sale.lostAcks();
  }

  boolean linearizable() {
    return history != null && history.linearizable();
  }

  double soldPerSecond() {
    long soldCount = timeline.stream().mapToLong(SaleTimeline.Second::sold).sum();
    return Math.round(soldCount / Math.max(1, seconds) * 10) / 10.0;
  }

  /** One JSON object on one line, its fields in a fixed order. */
  public String json() {
    JsonArray list = new JsonArray();
    faults.forEach(fault -> list.add(fault.json()));
    JsonObject json =
        new JsonObject()
            .put("ok", ok())
            .put("faults", faults.size())
            .put("doubleSold", doubleSold())
            .put("lostAcks", lostAcks())
            .put("linearizable", linearizable())
            .put("worstGapMs", gap.millis())
            .put("soldPerSecond", soldPerSecond())
            .put("seed", setting.seed())
            .put("nodes", setting.nodes())
            .put("seconds", Math.round(seconds * 10) / 10.0)
            .put("cores", setting.cores())
            .put("diskWritesPerSecond", setting.diskWritesPerSecond())
            .put("reasons", reasons)
            .put("leftOut", leftOut);
    if (history != null) {
      json.put("sessionsHold", history.sessionsHold())
          .put("historyOperations", history.operations())
          .put("historyObjects", history.objects())
          .put("clashes", history.clashes());
    }
    if (sale != null) {
      json.put("sale", new JsonObject(sale.json()));
    }
    if (paymentAudit != null) {
      json.put("money", paymentAudit.json());
    }
    return json.put("faultList", list).encode();
  }

  public String text() {
    List<String> lines = new ArrayList<>();
    lines.add(
        String.format(
            Locale.ROOT,
            "%d faults in %.0f s on %d nodes (seed %d): %.1f places sold a second, at most %.1f s"
                + " without a sale",
            faults.size(),
            seconds,
            setting.nodes(),
            setting.seed(),
            soldPerSecond(),
            gap.millis() / 1000.0));
    faults.stream()
        .max(Comparator.comparingLong(InjectedFault::gapMillis))
        .filter(fault -> fault.gapMillis() > 0)
        .ifPresent(fault ->
            lines.add(
                String.format(
                    Locale.ROOT,
                    "nothing sold for longest, %.1f s, while %s%s %s",
                    fault.gapMillis() / 1000.0,
                    fault.node(),
                    fault.wasLeader() ? " (leader)" : "",
                    fault.description())));
    lines.add(
        String.format(
            Locale.ROOT,
            "sold twice %s   acknowledged and lost %s   linearizable %s",
            formatCount(doubleSold()),
            formatCount(lostAcks()),
            linearizable() ? "yes" : "NO"));
    if (paymentAudit != null) {
      lines.add(paymentAudit.text());
    }
    leftOut.forEach(left -> lines.add("left out: " + left));
    if (ok()) {
      lines.add("all nodes are ready and have the same state: as promised");
    } else {
      lines.add("NOT AS PROMISED:");
      reasons.forEach(reason -> lines.add("  - " + reason));
    }
    return String.join(System.lineSeparator(), lines);
  }

  static String formatCount(long number) {
    return number == NOT_COUNTED ? "not counted" : String.format(Locale.ROOT, "%,d", number);
  }
}
