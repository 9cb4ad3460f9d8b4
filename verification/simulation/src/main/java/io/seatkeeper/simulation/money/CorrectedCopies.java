package io.seatkeeper.simulation.money;

import io.seatkeeper.core.order.IssuedFacts;
import io.seatkeeper.core.order.Movement;
import io.seatkeeper.core.order.OrderCorrectionHistory;
import io.seatkeeper.core.order.OrderCorrectionHistory.Adjustment;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.Statement;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.OrderView;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** Builds the copies of an order that its corrections and further payments lead to. */
public record CorrectedCopies(long wallMillis) {
  /** A corrected order whose first payment took an amount. */
  OrderView withChargedAmount(OrderView order, long amount) {
    OrderCorrectionHistory before = historyOf(order);
    OrderCorrectionHistory corrections =
        new OrderCorrectionHistory(
            before.count(),
            before.firstEvent(),
            amount,
            before.returned(),
            before.adjustments(),
            before.retainedAtEnd());
    return copyOrder(order, order.state(), order.lines(), order.total(), corrections);
  }

  /** An order with a payment that counts for what it costs. */
  OrderView withFurtherPayment(OrderView order, Movement payment) {
    OrderView copy =
        copyOrder(order, order.state(), order.lines(), order.total(), historyOf(order));
    return copy.withLedger(copy.ledger().with(payment), wallMillis);
  }

  /** An order with tickets, after a provider's refund or its reversal has changed its total. */
  OrderView withTotalChangedBy(OrderView order, @Nullable IssuedFacts facts, long change) {
    OrderCorrectionHistory before = historyOf(order);
    List<Adjustment> adjustments = new ArrayList<>(before.adjustments());
    long rest = change;
    for (int event : order.events()) {
      long share = Math.min(-rest, costInEvent(withChargedAmount(order, before.charged()), event));
      if (share > 0) {
        adjustments.add(new Adjustment(event, -share));
        rest += share;
      }
    }
    takeBackGoodwill(adjustments, _ -> true, rest);
    OrderView after =
        copyOrder(
            order,
            order.state(),
            order.lines(),
            order.total() + change,
            new OrderCorrectionHistory(
                before.count() + 1,
                before.firstEvent(),
                before.charged(),
                before.returned(),
                adjustments,
                0));
    Statement statement = new Statement(wallMillis, List.of(), List.of(), change);
    return facts == null ? after : after.withIssued(facts.with(statement));
  }

  /** Takes back the goodwill that exceeds all else that an order has in an event. */
  public static void offsetGoodwill(List<Adjustment> adjustments, int event, long price) {
    long cost = price;
    for (Adjustment adjustment : adjustments) {
      cost += adjustment.event() == event ? adjustment.amount() : 0;
    }
    takeBackGoodwill(adjustments, other -> other == event, -cost);
  }

  /**
   * The tickets' events take over the goodwill that exceeds the cost of any other.
   *
   * @param lines the order's lines after the correction
   * @param returned all that it has ever returned
   */
  public static void moveGoodwill(
      List<Adjustment> adjustments,
      OrderView order,
      List<OrderLine> lines,
      List<OrderLine> returned) {
    Map<Integer, Long> costs = new LinkedHashMap<>(Map.of(order.event(), order.orderFee()));
    lines.forEach(line -> costs.merge(line.event(), line.amount(), Long::sum));
    returned.forEach(line -> costs.putIfAbsent(line.event(), 0L));
    adjustments.forEach(each -> costs.merge(each.event(), each.amount(), Long::sum));
    for (int from : List.copyOf(costs.keySet())) {
      for (OrderLine line : lines.reversed()) {
        long moved = Math.min(-costs.getOrDefault(from, 0L), costs.getOrDefault(line.event(), 0L));
        if (moved > 0) {
          takeBackGoodwill(adjustments, event -> event == from, moved);
          adjustments.add(new Adjustment(line.event(), -moved));
          costs.merge(from, moved, Long::sum);
          costs.merge(line.event(), -moved, Long::sum);
        }
      }
    }
  }

  private static void takeBackGoodwill(
      List<Adjustment> adjustments, IntPredicate events, long amount) {
    long rest = amount;
    for (int at = adjustments.size() - 1; rest > 0; at--) {
      Adjustment goodwill = adjustments.get(at);
      if (events.test(goodwill.event()) && goodwill.amount() < -rest) {
        adjustments.set(at, new Adjustment(goodwill.event(), goodwill.amount() + rest));
        rest = 0;
      } else if (events.test(goodwill.event()) && goodwill.amount() < 0) {
        rest += adjustments.remove(at).amount();
      }
    }
  }

  public static OrderCorrectionHistory historyOf(OrderView order) {
    OrderCorrectionHistory history = order.ledger().corrections();
    return history.equals(OrderCorrectionHistory.NONE)
        ? new OrderCorrectionHistory(
            0, order.lines().getFirst().event(), order.total(), List.of(), List.of(), 0)
        : history;
  }

  public OrderView copyOrder(
      OrderView order,
      OrderState state,
      List<OrderLine> lines,
      long total,
      OrderCorrectionHistory corrections) {
    return new OrderView(
        order.workspace(),
        order.group(),
        order.reference(),
        order.token(),
        order.buyer(),
        state,
        order.currency(),
        lines,
        order.orderFee(),
        total,
        order.payByLogMillis(),
        order.openedWallMillis(),
        wallMillis,
        order.idempotencyId(),
        corrections.charged() == 0 ? "" : order.payment(),
        order.refund(),
        order.explicitLedger().with(corrections),
        order.annotations());
  }

  public static long costInEvent(OrderView order, int event) {
    OrderCorrectionHistory corrections = order.ledger().corrections();
    long cost = corrections.firstEvent() == event ? order.orderFee() : 0;
    for (OrderLine line : order.lines()) {
      cost += line.event() == event ? line.quantity() * (line.price() + line.fee()) : 0;
    }
    for (Adjustment adjustment : corrections.adjustments()) {
      cost += adjustment.event() == event ? adjustment.amount() : 0;
    }
    return cost;
  }
}
