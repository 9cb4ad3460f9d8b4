package io.seatkeeper.server.accounting.receipts;

import io.seatkeeper.core.order.OrderCorrectionHistory.Adjustment;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.accounting.receipts.OrderRevision.AddedTickets;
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
    List<OrderLine> returnedLines = new ArrayList<>(order.corrections().returned());
    Deque<Correction> corrections = new ArrayDeque<>();
    for (int i = history.size() - 1; i > 0; i--) {
      OrderRevision revision = history.get(i);
      OrderRevision before = history.get(i - 1);
      if (revision.isCorrectionOf(before)) {
        List<OrderLine> addedLines = removeAddedLines(lines, revision.taken());
        int left = Math.max(0, returnedLines.size() - revision.returned());
        List<OrderLine> newReturns = List.copyOf(returnedLines.subList(left, returnedLines.size()));
        returnedLines.subList(left, returnedLines.size()).clear();
        newReturns.forEach(line -> restoreLine(lines, line));
        long adjustment = revision.total() - before.total() - sum(addedLines) + sum(newReturns);
        corrections.addFirst(
            new Correction(revision.wallMillis(), newReturns, addedLines, adjustment));
      }
    }
    OrderRevision original = history.getFirst();
    return new OrderRevisions(
        original.wallMillis(), List.copyOf(lines), original.total(), List.copyOf(corrections));
  }

  /** The time at which an event first appeared on a receipt. */
  public long firstBilledMillis(int event) {
    return originalLines.stream().anyMatch(line -> line.event() == event)
        ? wallMillis
        : corrections.stream()
            .filter(correction -> correction.taken.stream().anyMatch(line -> line.event() == event))
            .mapToLong(Correction::wallMillis)
            .findFirst()
            .orElse(wallMillis);
  }

  /** Searches from the end, because a correction appends its lines. */
  private static List<OrderLine> removeAddedLines(
      List<OrderLine> lines, List<AddedTickets> addedTickets) {
    List<OrderLine> result = new ArrayList<>();
    for (AddedTickets place : addedTickets.reversed()) {
      int at = indexOfLine(lines, place);
      if (at >= 0) {
        OrderLine line = lines.get(at);
        result.addFirst(line.withQuantity(place.quantity()));
        if (line.quantity() == place.quantity()) {
          lines.remove(at);
        } else {
          lines.set(at, line.withQuantity(line.quantity() - place.quantity()));
        }
      }
    }
    return result;
  }

  private static int indexOfLine(List<OrderLine> lines, AddedTickets place) {
    int larger = -1;
    for (int i = lines.size() - 1; i >= 0; i--) {
      OrderLine line = lines.get(i);
      if (line.event() == place.event() && line.object() == place.object()) {
        if (line.quantity() == place.quantity()) {
          return i;
        }
        larger = larger < 0 && line.quantity() > place.quantity() ? i : larger;
      }
    }
    return larger;
  }

  private static void restoreLine(List<OrderLine> lines, OrderLine returnedLine) {
    for (int i = 0; i < lines.size(); i++) {
      OrderLine line = lines.get(i);
      if (line.withQuantity(1).equals(returnedLine.withQuantity(1))) {
        lines.set(i, line.withQuantity(line.quantity() + returnedLine.quantity()));
        return;
      }
    }
    lines.addFirst(returnedLine);
  }

  static long sum(List<OrderLine> lines) {
    return lines.stream().mapToLong(OrderLine::amount).sum();
  }

  /** The amount that the organiser retains of an ended order. */
  static long retainedAtEnd(OrderView order) {
    long keptAmount = order.corrections().retainedAtEnd();
    for (Adjustment adjustment : order.corrections().adjustments()) {
      keptAmount += Math.max(0, adjustment.amount());
    }
    return keptAmount;
  }
}
