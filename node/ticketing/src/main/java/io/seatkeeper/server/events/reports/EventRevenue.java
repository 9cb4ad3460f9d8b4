package io.seatkeeper.server.events.reports;

import io.seatkeeper.core.state.EventRevenueView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.bodies.Currencies;
import io.seatkeeper.server.events.reports.EventResponses.Money;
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
public final class EventRevenue {
  private static final int REST = 50;

  private final TimeSource time;
  private final Map<Integer, CachedTotals> events = new ConcurrentHashMap<>();

  EventRevenue(TimeSource time) {
    this.time = time;
  }

  private record CachedTotals(long expiryNanos, Map<String, EventRevenueView> byCurrency) {}

  /**
   * Returns an event's revenue in its own currency first, then in its orders' other currencies.
   *
   * @param currency empty for a free event
   * @param sum the shard's total for the event
   */
  List<Money> totalsByCurrency(Shard shard, int event, String currency, EventRevenueView sum) {
    if (sum.equals(EventRevenueView.NONE)) {
      return List.of(toMoney(currency, sum));
    }
    Map<String, EventRevenueView> revenues = cachedTotals(shard, event).byCurrency;
    if (revenues.keySet().stream().allMatch(currency::equals)) {
      return List.of(toMoney(currency, sum));
    }
    List<Money> money = new ArrayList<>();
    money.add(toMoney(currency, revenues.getOrDefault(currency, EventRevenueView.NONE)));
    revenues.forEach((other, amounts) -> {
      if (!other.equals(currency)) {
        money.add(toMoney(other, amounts));
      }
    });
    return money;
  }

  private CachedTotals cachedTotals(Shard shard, int event) {
    CachedTotals totals = events.get(event);
    if (totals == null || time.nanos() - totals.expiryNanos >= 0) {
      totals = sumOrders(shard, event);
      events.put(event, totals);
    }
    return totals;
  }

  private CachedTotals sumOrders(Shard shard, int event) {
    long startNanos = time.nanos();
    Map<String, EventRevenueView> byCurrency = sumByCurrency(shard, event);
    long endNanos = time.nanos();
    return new CachedTotals(endNanos + REST * (endNanos - startNanos), byCurrency);
  }

  /** Reads all of an event's orders, so cache the result. */
  public static Map<String, EventRevenueView> sumByCurrency(Shard shard, int event) {
    Map<String, EventRevenueView> byCurrency = new TreeMap<>();
    for (OrderView order : shard.read(view -> view.orders(event))) {
      if (!order.currency().isEmpty()) {
        EventRevenueView before = byCurrency.getOrDefault(order.currency(), EventRevenueView.NONE);
        byCurrency.put(order.currency(), before.plus(order, event));
      }
    }
    byCurrency.values().removeIf(EventRevenueView.NONE::equals);
    return byCurrency;
  }

  /** The money received, less refunds. A refund that is due counts until it is made. */
  public static long netOf(EventRevenueView money) {
    return money.captured() + money.retained() + money.refundDue();
  }

  private static Money toMoney(String currency, EventRevenueView money) {
    return new Money(
        currency,
        Currencies.decimals(currency),
        money.open(),
        money.authorised(),
        money.captured(),
        money.refundDue(),
        money.refunded(),
        nullIfZero(money.retained()),
        nullIfZero(money.owed()),
        netOf(money));
  }

  private static @Nullable Long nullIfZero(long amount) {
    return amount == 0 ? null : amount;
  }
}
