package io.seatkeeper.server.api.admin.events;

import io.seatkeeper.core.state.EventRevenueView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.admin.events.EventResponses.Money;
import io.seatkeeper.server.api.inventory.salesrules.PriceBodies;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Event revenue by currency. A shard keeps one total per event; if the organiser changed the
 * currency after an order was placed, that total mixes currencies, so the orders are summed
 * instead.
 *
 * <p>Summing takes longer the more orders there are, so it is repeated only after {@value #REST}
 * times its last duration. Safe for concurrent use.
 */
final class EventRevenue {
  private static final int REST = 50;

  private final TimeSource time;
  private final Map<Integer, Counted> events = new ConcurrentHashMap<>();

  EventRevenue(TimeSource time) {
    this.time = time;
  }

  private record Counted(long againNanos, Map<String, EventRevenueView> byCurrency) {}

  /**
   * Returns an event's revenue in its own currency first, then in its orders' other currencies.
   *
   * @param currency empty for a free event
   * @param sum the shard's total for the event
   */
  List<Money> of(Shard shard, int event, String currency, EventRevenueView sum) {
    if (sum.equals(EventRevenueView.NONE)) {
      return List.of(document(currency, sum));
    }
    Map<String, EventRevenueView> counted = counted(shard, event).byCurrency;
    if (counted.keySet().stream().allMatch(currency::equals)) {
      return List.of(document(currency, sum));
    }
    List<Money> money = new ArrayList<>();
    money.add(document(currency, counted.getOrDefault(currency, EventRevenueView.NONE)));
    counted.forEach(
        (other, amounts) -> {
          if (!other.equals(currency)) {
            money.add(document(other, amounts));
          }
        });
    return money;
  }

  private Counted counted(Shard shard, int event) {
    Counted known = events.get(event);
    if (known == null || time.nanos() - known.againNanos >= 0) {
      known = count(shard, event);
      events.put(event, known);
    }
    return known;
  }

  private Counted count(Shard shard, int event) {
    long begun = time.nanos();
    Map<String, EventRevenueView> byCurrency = new TreeMap<>();
    for (OrderView order : shard.read(view -> view.orders(event))) {
      if (!order.currency().isEmpty()) {
        EventRevenueView before = byCurrency.getOrDefault(order.currency(), EventRevenueView.NONE);
        byCurrency.put(order.currency(), before.plus(order, event));
      }
    }
    byCurrency.values().removeIf(EventRevenueView.NONE::equals);
    long ended = time.nanos();
    return new Counted(ended + REST * (ended - begun), byCurrency);
  }

  private static Money document(String currency, EventRevenueView money) {
    return new Money(
        currency,
        PriceBodies.digits(currency),
        money.open(),
        money.authorised(),
        money.captured(),
        money.refundDue(),
        money.refunded(),
        orNull(money.kept()),
        orNull(money.owed()));
  }

  private static @Nullable Long orNull(long amount) {
    return amount == 0 ? null : amount;
  }
}
