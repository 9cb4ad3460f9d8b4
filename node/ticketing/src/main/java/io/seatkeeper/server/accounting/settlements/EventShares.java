package io.seatkeeper.server.accounting.settlements;

import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.state.EventRevenueView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.accounting.receipts.ReceiptAmounts;
import io.seatkeeper.server.accounting.taxes.TaxedPriceComponent;
import io.seatkeeper.server.accounting.taxes.TaxedPriceComponent.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Divides an order's charges among its events. Receipts name none for retained fees and goodwill.
 */
final class EventShares {
  private final int firstEvent;

  /** The amounts by event that no charge has explained yet, without their sign. */
  private final Map<Integer, Long> fees = new LinkedHashMap<>();

  private final Map<Integer, Long> goodwill = new LinkedHashMap<>();

  /** The part of a charge that belongs to one event. */
  record EventShare(TaxedPriceComponent charge, int event, long amount, long tax) {}

  private EventShares(int firstEvent) {
    this.firstEvent = firstEvent;
  }

  /** Puts them in the first event, so that no later change of the order alters a past day. */
  static EventShares asIssued(OrderView order) {
    return new EventShares(order.event());
  }

  /** Puts them where the order has them now, as in its events' revenue. */
  static EventShares current(OrderView order) {
    EventShares shares = new EventShares(order.event());
    for (int event : order.events().stream().skip(1).toList()) {
      long fees = order.corrections().retainedIn(event);
      long left =
          order.state().isBooked()
              ? order.corrections().adjustmentIn(event)
              : EventRevenueView.NONE.plus(order, event).retained();
      shares.fees.put(event, fees);
      shares.goodwill.put(event, fees - left);
    }
    return shares;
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
    OrderLine line = charge.tickets();
    return line == null ? firstEvent : line.event();
  }
}
