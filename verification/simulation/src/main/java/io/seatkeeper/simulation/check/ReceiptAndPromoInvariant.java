package io.seatkeeper.simulation.check;

import io.seatkeeper.core.order.PromoCodeUsage;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.simulation.workload.RestoreCommandGenerator;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks that an event's receipts are numbered from 1 without gaps in each series, and that its
 * promo code usage matches its orders.
 */
final class ReceiptAndPromoInvariant {
  private ReceiptAndPromoInvariant() {}

  static void check(EventView event, List<OrderView> orders, List<String> faults) {
    TreeMap<Integer, List<Integer>> receipts = new TreeMap<>();
    TreeMap<String, PromoCodeUsage> codes = new TreeMap<>();
    for (OrderView order : orders) {
      if (order.receipt() > 0 && order.event() == event.event()) {
        receipts
            .computeIfAbsent(order.annotations().receiptSeries(), _ -> new ArrayList<>())
            .add(order.receipt());
      }
      boolean uses = order.state() == OrderState.OPEN || order.state().isBooked();
      if (uses && !order.code().isEmpty() && order.annotations().codeEvent() == event.event()) {
        codes.merge(
            order.code(),
            new PromoCodeUsage(order.code(), 1, order.discount()),
            (total, use) ->
                new PromoCodeUsage(total.code(), total.orders() + 1, total.saved() + use.saved()));
      }
    }
    receipts.forEach((series, numbers) -> {
      boolean distinct = new TreeSet<>(numbers).size() == numbers.size();
      boolean complete =
          series == RestoreCommandGenerator.ABANDONED_SERIES
              || Collections.max(numbers) == numbers.size();
      if (!distinct || !complete) {
        faults.add("receipts of event " + event.event() + " have the numbers " + receipts);
      }
    });
    if (!List.copyOf(codes.values()).equals(event.codesUsed())) {
      faults.add("codes of event " + event.event() + " are not used as in " + event.codesUsed());
    }
  }
}
