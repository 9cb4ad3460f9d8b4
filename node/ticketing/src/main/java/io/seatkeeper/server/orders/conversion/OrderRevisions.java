package io.seatkeeper.server.orders.conversion;

import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.Statement;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.orders.conversion.OrderRevision.AddedTickets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Reconstructs what an order's receipts said. The order records what it contains and everything
 * ever returned; its audit log records what each correction changed. So this works backwards from
 * the current order, one correction at a time.
 */
final class OrderRevisions {
  private OrderRevisions() {}

  /**
   * The order's sale, and then its corrections.
   *
   * @param history its revisions since payment, oldest first; at least one
   */
  static List<Statement> statementsOf(OrderView order, List<OrderRevision> history) {
    List<OrderLine> lines = new ArrayList<>(order.lines());
    List<OrderLine> returnedLines = new ArrayList<>(order.corrections().returned());
    Deque<Statement> statements = new ArrayDeque<>();
    for (int i = history.size() - 1; i > 0; i--) {
      OrderRevision revision = history.get(i);
      OrderRevision before = history.get(i - 1);
      if (revision.isCorrectionOf(before)) {
        List<OrderLine> addedLines = removeAddedLines(lines, revision.taken());
        int left = Math.max(0, returnedLines.size() - revision.returned());
        List<OrderLine> newReturns = List.copyOf(returnedLines.subList(left, returnedLines.size()));
        returnedLines.subList(left, returnedLines.size()).clear();
        newReturns.forEach(line -> restoreLine(lines, line));
        long amount = revision.total() - before.total();
        statements.addFirst(Statement.of(revision.wallMillis(), newReturns, addedLines, amount));
      }
    }
    OrderRevision sale = history.getFirst();
    statements.addFirst(Statement.of(sale.wallMillis(), List.of(), lines, sale.total()));
    return List.copyOf(statements);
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
}
