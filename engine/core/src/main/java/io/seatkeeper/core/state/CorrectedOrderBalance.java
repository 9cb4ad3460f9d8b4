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
    if (order.isTaken()) {
      payments.add(new FurtherPayment(order.payment(), corrections.charged()));
    }
    payments.addAll(corrections.payments());
    long back = 0;
    long taken = 0;
    for (FurtherPayment payment : payments) {
      back += order.ledger().returnedOf(payment.payment());
      taken += payment.amount();
    }
    this.returned = back;
    this.left = taken - back;
  }

  long due() {
    return Math.max(0, left - worth());
  }

  /** The refund due on one payment; earlier payments are refunded first. */
  long dueOf(String payment) {
    long due = due();
    for (FurtherPayment each : payments) {
      long share = Math.min(due, each.amount() - order.ledger().returnedOf(each.payment()));
      if (each.payment().equals(payment)) {
        return share;
      }
      due -= share;
    }
    return 0;
  }

  long owed() {
    return order.isPaid() ? Math.max(0, worth() - left) : 0;
  }

  /** The amount retained from returned places. */
  long kept() {
    long kept = 0;
    for (int event : order.events()) {
      kept += in(event).kept();
    }
    return kept;
  }

  /** The order's share in one event; the shares of all events add up to its totals. */
  EventRevenueView in(int event) {
    long worthLeft = Math.min(worth(), left);
    long out = returned + due();
    long back = returned;
    EventRevenueView money = EventRevenueView.NONE;
    List<Integer> events = order.events();
    for (int each : events) {
      boolean last = each == events.getLast();
      long stays = Math.min(worthIn(each), worthLeft);
      long leaves = last ? out : Math.min(out, givenIn(each));
      long gone = Math.min(back, leaves);
      if (each == event) {
        long kept = Math.min(stays, keptIn(each));
        long owed = order.state().isBooked() ? worthIn(each) - stays : 0;
        money = new EventRevenueView(0, 0, stays - kept, leaves - gone, gone, kept, owed);
      }
      worthLeft -= stays;
      out -= leaves;
      back -= gone;
    }
    return money;
  }

  /** The amount that the organiser may keep: the order's total, or only the retained amounts. */
  private long worth() {
    long worth = 0;
    for (int event : order.events()) {
      worth += worthIn(event);
    }
    return worth;
  }

  private long worthIn(int event) {
    return order.state().isBooked() ? order.amountIn(event) : keptIn(event);
  }

  private long keptIn(int event) {
    long atEnd = event == corrections.firstEvent() ? corrections.keptAtEnd() : 0;
    return corrections.keptIn(event) + atEnd;
  }

  /** The value that the order returned in an event. */
  private long givenIn(int event) {
    long given = -corrections.adjustedIn(event);
    for (OrderLine line : corrections.returned()) {
      given += line.event() == event ? line.amount() : 0;
    }
    if (order.state() == OrderState.REFUND_DUE || order.state() == OrderState.REFUNDED) {
      given += order.amountIn(event) - keptIn(event);
    }
    return Math.max(0, given);
  }
}
