package io.seatkeeper.core.ledger;

import io.seatkeeper.core.order.OrderCorrectionHistory;
import io.seatkeeper.core.order.OrderLedger;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.OrderView;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Applies corrections to an immutable order, and derives its new total and state. Callers must
 * validate first.
 */
public final class OrderAccounting {
  private OrderAccounting() {}

  /** Applies a correction that leaves the order some places. */
  public static OrderView applyCorrection(
      OrderView order, List<OrderLine> lines, OrderCorrectionHistory corrections, long wallMillis) {
    long total = order.orderFee() + corrections.adjustmentTotal();
    for (OrderLine line : lines) {
      total += line.amount();
    }
    return order.withLines(lines, total, order.explicitLedger().with(corrections), wallMillis);
  }

  public static OrderView addGoodwill(OrderView order, int event, long amount) {
    OrderCorrectionHistory corrections = order.corrections().withCorrection(event, -amount);
    return applyCorrection(order, order.lines(), corrections, order.changedWallMillis());
  }

  /**
   * Sets earlier goodwill against returned tickets, where it exceeds what the order has left in
   * their event. The buyer has had that part of their refund already.
   */
  public static OrderView offsetGoodwill(OrderView order, IntPredicate events) {
    OrderCorrectionHistory corrections = order.corrections();
    for (int event : order.events()) {
      long overdrawn = events.test(event) ? Math.max(0, -order.amountIn(event)) : 0;
      corrections = corrections.withoutGoodwill(overdrawn, other -> other == event);
    }
    return applyCorrection(order, order.lines(), corrections, order.changedWallMillis());
  }

  /**
   * Moves the goodwill that exceeds what is left in its event to the events of the order's tickets,
   * the newest first.
   */
  public static OrderView moveGoodwill(OrderView order) {
    List<Integer> targets =
        order.lines().reversed().stream().map(OrderLine::event).distinct().toList();
    OrderView next = order;
    for (int event : order.events()) {
      for (int target : targets) {
        long share = Math.max(0, Math.min(-next.amountIn(event), next.amountIn(target)));
        if (share > 0) {
          OrderCorrectionHistory corrections =
              next.corrections()
                  .withoutGoodwill(share, other -> other == event)
                  .withCorrection(target, -share);
          next = applyCorrection(next, next.lines(), corrections, next.changedWallMillis());
        }
      }
    }
    return next;
  }

  /** Sets the amount of a corrected order's own payment; at 0 it needs none. */
  public static OrderView withCharge(OrderView order, long amount) {
    long changed = order.changedWallMillis();
    return order
        .withLedger(order.ledger().with(order.corrections().withCharge(amount)), changed)
        .withPayment(order.state(), changed, amount == 0 ? "" : order.payment(), order.refund());
  }

  /** Applies a correction that returns all places. */
  public static OrderView returnAll(OrderView order, long retainedAmount, long wallMillis) {
    OrderCorrectionHistory corrections = correctionsSoFar(order).withFinalReturn(retainedAmount);
    OrderView endedOrder = order.withLedger(order.explicitLedger().with(corrections), wallMillis);
    return endedOrder.withState(stateAfterRelease(endedOrder), wallMillis);
  }

  public static OrderState stateAfterRelease(OrderView order) {
    if (order.state() != OrderState.CAPTURED) {
      return OrderState.CANCELLED;
    }
    boolean due = order.withState(OrderState.REFUND_DUE, order.changedWallMillis()).surplus() > 0;
    return due ? OrderState.REFUND_DUE : OrderState.REFUNDED;
  }

  /** The history to which the next correction is added. */
  public static OrderCorrectionHistory correctionsSoFar(OrderView order) {
    return order.isCorrected()
        ? order.corrections()
        : new OrderCorrectionHistory(0, order.event(), order.total(), List.of(), List.of(), 0);
  }

  /** The ledger of an order whose total and own payment are about to differ. */
  static OrderLedger correctedLedger(OrderView order) {
    return order.explicitLedger().with(correctionsSoFar(order));
  }
}
