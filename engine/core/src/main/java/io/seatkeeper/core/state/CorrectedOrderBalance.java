package io.seatkeeper.core.state;

import io.seatkeeper.core.order.OrderCorrectionHistory;
import io.seatkeeper.core.order.OrderCorrectionHistory.FurtherPayment;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.outcome.OrderState;
import java.util.ArrayList;
import java.util.List;

/**
 * The balance of a corrected order, derived from three sums: the amount captured, the amount
 * refunded, and the amount that the organiser may keep. A surplus is to be refunded; a shortfall is
 * still to be paid.
 *
 * <p>Payments captured by mistake are not counted here: they are refunded in full.
 */
final class CorrectedOrderBalance {
  private final OrderView order;
  private final OrderCorrectionHistory corrections;
  private final List<FurtherPayment> payments = new ArrayList<>();
  private final long returned;
  private final long left;

  CorrectedOrderBalance(OrderView order) {
    this.order = order;
    this.corrections = order.ledger().corrections();
    if (order.wasCaptured()) {
      payments.add(new FurtherPayment(order.payment(), corrections.charged()));
    }
    payments.addAll(corrections.payments());
    long back = 0;
    long taken = 0;
    for (FurtherPayment payment : payments) {
      back += order.ledger().refundedOf(payment.payment());
      taken += payment.amount();
    }
    this.returned = back;
    this.left = taken - back;
  }

  long refundDue() {
    return Math.max(0, left - entitlement());
  }

  /** The refund due on one payment; earlier payments are refunded first. */
  long refundDueOf(String payment) {
    long due = refundDue();
    for (FurtherPayment each : payments) {
      long share = Math.min(due, each.amount() - order.ledger().refundedOf(each.payment()));
      if (each.payment().equals(payment)) {
        return share;
      }
      due -= share;
    }
    return 0;
  }

  long owed() {
    return order.isPaid() ? Math.max(0, entitlement() - left) : 0;
  }

  /** The amount retained from returned places. */
  long retained() {
    long kept = 0;
    for (int event : order.events()) {
      kept += revenueIn(event).retained();
    }
    return kept;
  }

  /** The order's share in one event; the shares of all events add up to its totals. */
  EventRevenueView revenueIn(int event) {
    long worthLeft = Math.min(entitlement(), left);
    long out = returned + refundDue();
    long back = returned;
    EventRevenueView money = EventRevenueView.NONE;
    List<Integer> events = order.events();
    for (int each : events) {
      boolean last = each == events.getLast();
      long stays = Math.min(entitlementIn(each), worthLeft);
      long leaves = last ? out : Math.min(out, returnedValueIn(each));
      long gone = Math.min(back, leaves);
      if (each == event) {
        long kept = Math.min(stays, retainedIn(each));
        long owed = order.state().isBooked() ? entitlementIn(each) - stays : 0;
        money = new EventRevenueView(0, 0, stays - kept, leaves - gone, gone, kept, owed);
      }
      worthLeft -= stays;
      out -= leaves;
      back -= gone;
    }
    return money;
  }

  /** The amount that the organiser may keep: the order's total, or only the retained amounts. */
  private long entitlement() {
    long worth = 0;
    for (int event : order.events()) {
      worth += entitlementIn(event);
    }
    return worth;
  }

  private long entitlementIn(int event) {
    return order.state().isBooked() ? order.amountIn(event) : retainedIn(event);
  }

  private long retainedIn(int event) {
    long atEnd = event == corrections.firstEvent() ? corrections.retainedAtEnd() : 0;
    return corrections.retainedIn(event) + atEnd;
  }

  /** The value that the order returned in an event. */
  private long returnedValueIn(int event) {
    long given = -corrections.adjustmentIn(event);
    for (OrderLine line : corrections.returned()) {
      given += line.event() == event ? line.amount() : 0;
    }
    if (order.state() == OrderState.REFUND_DUE || order.state() == OrderState.REFUNDED) {
      given += order.amountIn(event) - retainedIn(event);
    }
    return Math.max(0, given);
  }
}
