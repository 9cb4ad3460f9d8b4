package io.seatkeeper.core.state;

import io.seatkeeper.core.order.IssuedFacts;
import io.seatkeeper.core.order.Movement;
import io.seatkeeper.core.order.OrderCorrectionHistory;
import io.seatkeeper.core.order.OrderLedger;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.Statement;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntToLongFunction;

/**
 * An order's balance, derived from three sums: the amount paid, the amount refunded, and the amount
 * that the organiser may keep. A surplus is to be refunded; a shortfall is still to be paid.
 *
 * <p>Duplicate payments are not counted here: each is refunded in full.
 */
final class OrderBalance {
  private final OrderView order;
  private final OrderCorrectionHistory corrections;
  private final List<Integer> events;

  /** By payment, the earliest first. */
  private final Map<String, Long> leftByPayment = new LinkedHashMap<>();

  /** The part of the payments that has gone back. */
  private final long returned;

  private final long left;
  private final long overdraft;

  /** The amount that the organiser may keep: the order's total, or only the retained amounts. */
  private final long entitlement;

  OrderBalance(OrderView order) {
    this.order = order;
    this.corrections = order.corrections();
    this.events = order.events();
    this.entitlement = sumOverEvents(this::entitlementIn) - order.ledger().waivedFees();
    OrderLedger ledger = order.explicitLedger();
    long paid = 0;
    long overdrawn = 0;
    for (Movement payment : order.payments()) {
      long rest = payment.amount() - ledger.refundedOf(payment.payment());
      leftByPayment.put(payment.payment(), Math.max(0, rest));
      overdrawn += Math.max(0, -rest);
      paid += payment.amount();
    }
    // What went back beyond one payment is set against the others.
    long leftTotal = 0;
    for (Map.Entry<String, Long> entry : leftByPayment.entrySet()) {
      long share = Math.min(overdrawn, entry.getValue());
      entry.setValue(entry.getValue() - share);
      overdrawn -= share;
      leftTotal += entry.getValue();
    }
    this.returned = paid - leftTotal;
    this.left = leftTotal;
    this.overdraft = overdrawn;
  }

  /** The amount paid, less refunds. */
  long left() {
    return left;
  }

  long leftOf(String payment) {
    return leftByPayment.getOrDefault(payment, 0L);
  }

  long overdraft() {
    return overdraft;
  }

  long refundDue() {
    return Math.max(0, left - entitlement);
  }

  /** The refund due on one payment; earlier payments are refunded first. */
  long refundDueOf(String payment) {
    long amountDue = refundDue();
    for (Map.Entry<String, Long> entry : leftByPayment.entrySet()) {
      long share = Math.min(amountDue, entry.getValue());
      if (entry.getKey().equals(payment)) {
        return share;
      }
      amountDue -= share;
    }
    return 0;
  }

  long shortfall() {
    return Math.max(0, entitlement - left);
  }

  /** The amount retained from returned places, which the money covers before any price. */
  long retained() {
    long fees = sumOverEvents(this::retainedIn);
    return Math.min(fees, Math.min(entitlement, left));
  }

  /**
   * The order's share in one event; the shares of all events add up to its totals. An overdraft
   * belongs to the first.
   */
  EventRevenueView revenueIn(int event) {
    long feesLeft = retained();
    long pricesLeft = Math.min(entitlement, left) - feesLeft;
    // Where goodwill has used up an event's fees, they count in the others instead of a price.
    long displacedFees = Math.max(0, feesLeft - sumOverEvents(this::feeIn));
    long out = returned + refundDue();
    long refundLeft = returned;
    EventRevenueView money = EventRevenueView.NONE;
    for (int eventNumber : events) {
      boolean last = eventNumber == events.getLast();
      long room = entitlementIn(eventNumber) - feeIn(eventNumber);
      long displaced = Math.min(displacedFees, room);
      long fee = Math.min(feeIn(eventNumber) + displaced, feesLeft);
      long price = Math.min(room - displaced, pricesLeft);
      long leaves = last ? out : Math.min(out, returnedValueIn(eventNumber));
      long refundShare = Math.min(refundLeft, leaves);
      if (eventNumber == event) {
        long unpaid = order.state().isBooked() ? entitlementIn(eventNumber) - fee - price : 0;
        long overdrawn = event == order.event() ? overdraft : 0;
        money =
            new EventRevenueView(
                0,
                order.isPaid() ? 0 : unpaid,
                price - overdrawn,
                leaves - refundShare,
                refundShare + overdrawn,
                fee,
                order.isPaid() ? unpaid : 0);
      }
      displacedFees -= displaced;
      feesLeft -= fee;
      pricesLeft -= price;
      out -= leaves;
      refundLeft -= refundShare;
    }
    return money;
  }

  private long sumOverEvents(IntToLongFunction amount) {
    long sum = 0;
    for (int event : events) {
      sum += amount.applyAsLong(event);
    }
    return sum;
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
