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

  /** What is to be returned now. */
  long due() {
    return Math.max(0, left - worth());
  }

  /** What is to be returned now of one of its payments; the first ones are returned first. */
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

  /** What is still to be paid. */
  long owed() {
    return order.isPaid() ? Math.max(0, worth() - left) : 0;
  }

  /** What the organiser has of it for places that were given back. */
  long kept() {
    long kept = 0;
    for (int event : order.events()) {
      kept += in(event).kept();
    }
    return kept;
  }

  /** The order's money in one of its events: over all of them, the sums are right. */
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

  /** What the organiser may keep: the price of what the order has, or only what was kept. */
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

  /** What the order gave up in an event. */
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
