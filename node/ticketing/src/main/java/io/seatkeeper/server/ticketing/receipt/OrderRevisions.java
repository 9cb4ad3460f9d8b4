package io.seatkeeper.server.ticketing.receipt;

import io.seatkeeper.core.order.OrderCorrectionHistory.Adjustment;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.ticketing.receipt.OrderRevision.AddedTickets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The original state of a paid order and each of its corrections. The order records what it
 * contains and everything ever returned; its audit log records what each correction changed. So
 * this works backwards from the current order, one correction at a time.
 *
 * @param originalLines the lines that were paid
 * @param originalTotal their price with the order's fee
 */
public record OrderRevisions(
    long wallMillis,
    List<OrderLine> originalLines,
    long originalTotal,
    List<Correction> corrections) {
  /**
   * A correction.
   *
   * @param adjusted the change of the total apart from its lines: amounts retained, less allowances
   */
  public record Correction(
      long wallMillis, List<OrderLine> returned, List<OrderLine> taken, long adjusted) {}

  /**
   * Reconstructs an order's history.
   *
   * @param history its revisions since payment, oldest first; at least one
   */
  public static OrderRevisions of(OrderView order, List<OrderRevision> history) {
    List<OrderLine> lines = new ArrayList<>(order.lines());
    List<OrderLine> returned = new ArrayList<>(order.corrections().returned());
    Deque<Correction> corrections = new ArrayDeque<>();
    for (int at = history.size() - 1; at > 0; at--) {
      OrderRevision revision = history.get(at);
      OrderRevision before = history.get(at - 1);
      if (revision.isCorrectionOf(before)) {
        List<OrderLine> taken = removeAddedLines(lines, revision.taken());
        int left = Math.max(0, returned.size() - revision.returned());
        List<OrderLine> back = List.copyOf(returned.subList(left, returned.size()));
        returned.subList(left, returned.size()).clear();
        back.forEach(line -> restoreLine(lines, line));
        long adjusted = revision.total() - before.total() - sum(taken) + sum(back);
        corrections.addFirst(new Correction(revision.wallMillis(), back, taken, adjusted));
      }
    }
    OrderRevision paid = history.getFirst();
    return new OrderRevisions(
        paid.wallMillis(), List.copyOf(lines), paid.total(), List.copyOf(corrections));
  }

  /** The time at which an event first appeared on a receipt. */
  public long firstBilledMillis(int event) {
    return originalLines.stream().anyMatch(line -> line.event() == event)
        ? wallMillis
        : corrections.stream()
            .filter(each -> each.taken.stream().anyMatch(line -> line.event() == event))
            .mapToLong(Correction::wallMillis)
            .findFirst()
            .orElse(wallMillis);
  }

  /** Searches from the end, because a correction appends its lines. */
  private static List<OrderLine> removeAddedLines(List<OrderLine> lines, List<AddedTickets> taken) {
    List<OrderLine> found = new ArrayList<>();
    for (AddedTickets place : taken.reversed()) {
      int at = indexOfLine(lines, place);
      if (at >= 0) {
        OrderLine line = lines.get(at);
        found.addFirst(line.withQuantity(place.quantity()));
        if (line.quantity() == place.quantity()) {
          lines.remove(at);
        } else {
          lines.set(at, line.withQuantity(line.quantity() - place.quantity()));
        }
      }
    }
    return found;
  }

  private static int indexOfLine(List<OrderLine> lines, AddedTickets place) {
    int larger = -1;
    for (int at = lines.size() - 1; at >= 0; at--) {
      OrderLine line = lines.get(at);
      if (line.event() == place.event() && line.object() == place.object()) {
        if (line.quantity() == place.quantity()) {
          return at;
        }
        larger = larger < 0 && line.quantity() > place.quantity() ? at : larger;
      }
    }
    return larger;
  }

  private static void restoreLine(List<OrderLine> lines, OrderLine returned) {
    for (int at = 0; at < lines.size(); at++) {
      OrderLine line = lines.get(at);
      if (line.withQuantity(1).equals(returned.withQuantity(1))) {
        lines.set(at, line.withQuantity(line.quantity() + returned.quantity()));
        return;
      }
    }
    lines.addFirst(returned);
  }

  static long sum(List<OrderLine> lines) {
    return lines.stream().mapToLong(OrderLine::amount).sum();
  }

  /** The amount that the organiser retains of an ended order. */
  static long retainedAtEnd(OrderView order) {
    long kept = order.corrections().retainedAtEnd();
    for (Adjustment each : order.corrections().adjustments()) {
      kept += Math.max(0, each.amount());
    }
    return kept;
  }
}
