package io.seatkeeper.simulation.check;

import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.PromoCodeUsage;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Checks that an event's receipts are numbered from 1 without gaps, and that its promo code usage
 * matches its orders.
 */
final class ReceiptAndPromoInvariant {
  private ReceiptAndPromoInvariant() {}

  static void check(EventView event, List<OrderView> orders, List<String> faults) {
    List<Integer> receipts = new ArrayList<>();
    TreeMap<String, PromoCodeUsage> codes = new TreeMap<>();
    for (OrderView order : orders) {
      if (order.receipt() > 0 && order.event() == event.event()) {
        receipts.add(order.receipt());
      }
      boolean uses = order.state() == OrderState.OPEN || order.state().isBooked();
      if (uses && !order.code().isEmpty() && order.marks().codeEvent() == event.event()) {
        codes.merge(
            order.code(),
            new PromoCodeUsage(order.code(), 1, order.saved()),
            (all, one) ->
                new PromoCodeUsage(all.code(), all.orders() + 1, all.saved() + one.saved()));
      }
    }
    receipts.sort(Integer::compare);
    for (int at = 0; at < receipts.size(); at++) {
      if (receipts.get(at) != at + 1) {
        faults.add("receipts of event " + event.event() + " have the numbers " + receipts);
        break;
      }
    }
    if (!List.copyOf(codes.values()).equals(event.codesUsed())) {
      faults.add("codes of event " + event.event() + " are not used as in " + event.codesUsed());
    }
  }
}
