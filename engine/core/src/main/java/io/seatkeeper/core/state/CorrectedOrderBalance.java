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
    long refundedTotal = 0;
    long paidTotal = 0;
    for (FurtherPayment payment : payments) {
      refundedTotal += order.ledger().refundedOf(payment.payment());
      paidTotal += payment.amount();
    }
    this.returned = refundedTotal;
    this.left = paidTotal - refundedTotal;
  }

  long refundDue() {
    return Math.max(0, left - entitlement());
  }

  /** The refund due on one payment; earlier payments are refunded first. */
  long refundDueOf(String payment) {
    long amountDue = refundDue();
    for (FurtherPayment entry : payments) {
      long share = Math.min(amountDue, entry.amount() - order.ledger().refundedOf(entry.payment()));
      if (entry.payment().equals(payment)) {
        return share;
      }
      amountDue -= share;
    }
    return 0;
  }

  long owed() {
    return order.isPaid() ? Math.max(0, entitlement() - left) : 0;
  }

  /** The amount retained from returned places. */
  long retained() {
    long total = 0;
    for (int event : order.events()) {
      total += revenueIn(event).retained();
    }
    return total;
  }

  /** The order's share in one event; the shares of all events add up to its totals. */
  EventRevenueView revenueIn(int event) {
    long worthLeft = Math.min(entitlement(), left);
    long out = returned + refundDue();
    long refundLeft = returned;
    EventRevenueView money = EventRevenueView.NONE;
    List<Integer> events = order.events();
    for (int eventNumber : events) {
      boolean last = eventNumber == events.getLast();
      long keptValue = Math.min(entitlementIn(eventNumber), worthLeft);
      long leaves = last ? out : Math.min(out, returnedValueIn(eventNumber));
      long refundShare = Math.min(refundLeft, leaves);
      if (eventNumber == event) {
        long retainedShare = Math.min(keptValue, retainedIn(eventNumber));
        long amountOwed = order.state().isBooked() ? entitlementIn(eventNumber) - keptValue : 0;
        money =
            new EventRevenueView(
                0,
                0,
                keptValue - retainedShare,
                leaves - refundShare,
                refundShare,
                retainedShare,
                amountOwed);
      }
      worthLeft -= keptValue;
      out -= leaves;
      refundLeft -= refundShare;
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
    long value = -corrections.adjustmentIn(event);
    for (OrderLine line : corrections.returned()) {
      value += line.event() == event ? line.amount() : 0;
    }
    if (order.state() == OrderState.REFUND_DUE || order.state() == OrderState.REFUNDED) {
      value += order.amountIn(event) - retainedIn(event);
    }
    return Math.max(0, value);
  }
}
