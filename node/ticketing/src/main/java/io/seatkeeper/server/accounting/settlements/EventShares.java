package io.seatkeeper.server.accounting.settlements;

import io.seatkeeper.core.order.OrderCorrectionHistory.Adjustment;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.accounting.receipts.ReceiptAmounts;
import io.seatkeeper.server.accounting.taxes.TaxedPriceComponent;
import io.seatkeeper.server.accounting.taxes.TaxedPriceComponent.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Divides an order's charges among its events. Receipts name no event for retained fees and
 * goodwill, so those go where the order has them now, as in the events' revenue.
 */
final class EventShares {
  private final int firstEvent;

  /** The amounts by event that no charge has explained yet, without their sign. */
  private final Map<Integer, Long> fees = new LinkedHashMap<>();

  private final Map<Integer, Long> goodwill = new LinkedHashMap<>();

  /** The part of a charge that belongs to one event. */
  record EventShare(TaxedPriceComponent charge, int event, long amount, long tax) {}

  EventShares(OrderView order) {
    this.firstEvent = order.event();
    for (Adjustment adjustment : order.corrections().adjustments()) {
      if (adjustment.amount() > 0) {
        fees.merge(adjustment.event(), adjustment.amount(), Long::sum);
      } else if (order.state().isBooked()) {
        goodwill.merge(adjustment.event(), -adjustment.amount(), Long::sum);
      }
    }
  }

  /** Must be called once for each of the order's changes, the earliest first. */
  List<EventShare> divide(ReceiptAmounts change) {
    List<EventShare> shares = new ArrayList<>();
    long[] taxes = change.taxOfCharges();
    for (int at = 0; at < taxes.length; at++) {
      TaxedPriceComponent charge = change.charges().get(at);
      long rest = charge.amount();
      long tax = taxes[at];
      for (Map.Entry<Integer, Long> open : unexplainedFor(charge).entrySet()) {
        long size = Math.min(Math.abs(rest), open.getValue());
        if (size > 0) {
          long amount = Long.signum(rest) * size;
          long taxShare = Math.round((double) tax * amount / rest);
          shares.add(new EventShare(charge, open.getKey(), amount, taxShare));
          open.setValue(open.getValue() - size);
          rest -= amount;
          tax -= taxShare;
        }
      }
      if (rest != 0 || charge.amount() == 0) {
        shares.add(new EventShare(charge, eventOf(charge), rest, tax));
      }
    }
    return shares;
  }

  private Map<Integer, Long> unexplainedFor(TaxedPriceComponent charge) {
    if (charge.kind() == Kind.KEPT && charge.amount() > 0) {
      return fees;
    }
    return charge.kind() == Kind.ALLOWANCE && charge.amount() < 0 ? goodwill : Map.of();
  }

  private int eventOf(TaxedPriceComponent charge) {
    OrderLine line = charge.line() == null ? charge.feeOf() : charge.line();
    return line == null ? firstEvent : line.event();
  }
}
