package io.seatkeeper.core.state;

import io.seatkeeper.core.order.IssuedFacts;
import io.seatkeeper.core.order.Movement;
import io.seatkeeper.core.order.OrderCorrectionHistory;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.Statement;
import java.util.List;

/**
 * An order's balance, derived from three sums: the amount paid, the amount refunded, and the amount
 * that the organiser may keep. A surplus is to be refunded; a shortfall is still to be paid.
 *
 * <p>Duplicate payments are not counted here: each is refunded in full.
 */
final class OrderBalance {
  private final OrderView order;
  private final OrderCorrectionHistory corrections;
  private final List<Movement> payments;
  private final long returned;
  private final long left;

  OrderBalance(OrderView order) {
    this.order = order;
    this.corrections = order.corrections();
    this.payments = order.payments();
    long leftTotal = 0;
    long paidTotal = 0;
    for (Movement payment : payments) {
      leftTotal += order.leftOf(payment.payment());
      paidTotal += payment.amount();
    }
    this.returned = paidTotal - leftTotal;
    this.left = leftTotal;
  }

  /** The amount paid, less refunds. */
  long left() {
    return left;
  }

  long refundDue() {
    return Math.max(0, left - entitlement());
  }

  /** The refund due on one payment; earlier payments are refunded first. */
  long refundDueOf(String payment) {
    long amountDue = refundDue();
    for (Movement entry : payments) {
      long share = Math.min(amountDue, order.leftOf(entry.payment()));
      if (entry.payment().equals(payment)) {
        return share;
      }
      amountDue -= share;
    }
    return 0;
  }

  long shortfall() {
    return Math.max(0, entitlement() - left);
  }

  /** The amount retained from returned places, which the money covers before any price. */
  long retained() {
    long fees = order.events().stream().mapToLong(this::feeIn).sum();
    return Math.min(fees, Math.min(entitlement(), left));
  }

  /** The order's share in one event; the shares of all events add up to its totals. */
  EventRevenueView revenueIn(int event) {
    long feesLeft = retained();
    long pricesLeft = Math.min(entitlement(), left) - feesLeft;
    long out = returned + refundDue();
    long refundLeft = returned;
    EventRevenueView money = EventRevenueView.NONE;
    List<Integer> events = order.events();
    for (int eventNumber : events) {
      boolean last = eventNumber == events.getLast();
      long fee = Math.min(feeIn(eventNumber), feesLeft);
      long price = Math.min(entitlementIn(eventNumber) - feeIn(eventNumber), pricesLeft);
      long leaves = last ? out : Math.min(out, returnedValueIn(eventNumber));
      long refundShare = Math.min(refundLeft, leaves);
      if (eventNumber == event) {
        long unpaid = order.state().isBooked() ? entitlementIn(eventNumber) - fee - price : 0;
        money =
            new EventRevenueView(
                0,
                order.isPaid() ? 0 : unpaid,
                price,
                leaves - refundShare,
                refundShare,
                fee,
                order.isPaid() ? unpaid : 0);
      }
      feesLeft -= fee;
      pricesLeft -= price;
      out -= leaves;
      refundLeft -= refundShare;
    }
    return money;
  }

  /** The amount that the organiser may keep: the order's total, or only the retained amounts. */
  private long entitlement() {
    long worth = -order.ledger().waivedFees();
    for (int event : order.events()) {
      worth += entitlementIn(event);
    }
    return worth;
  }

  private long entitlementIn(int event) {
    return order.state().isBooked() ? order.amountIn(event) : retainedIn(event);
  }

  /** The retained amount, as far as goodwill has left it. */
  private long feeIn(int event) {
    return Math.min(retainedIn(event), entitlementIn(event));
  }

  private long retainedIn(int event) {
    long atEnd = event == order.event() ? corrections.retainedAtEnd() : 0;
    return corrections.retainedIn(event) + atEnd;
  }

  /** The value that the order returned in an event, and did not spend on other places. */
  private long returnedValueIn(int event) {
    long value = -corrections.adjustmentIn(event) - exchangedValueIn(event);
    for (OrderLine line : corrections.returned()) {
      value += line.event() == event ? line.amount() : 0;
    }
    if (!order.state().isBooked()) {
      value += order.amountIn(event) - retainedIn(event);
    }
    return Math.max(0, value);
  }

  private long exchangedValueIn(int event) {
    IssuedFacts facts = order.annotations().issued();
    long value = 0;
    for (Statement statement : facts == null ? List.<Statement>of() : facts.statements()) {
      long spent = OrderLine.sum(statement.added());
      for (OrderLine line : statement.returned()) {
        long share = Math.min(spent, line.amount());
        value += line.event() == event ? share : 0;
        spent -= share;
      }
    }
    return value;
  }
}
