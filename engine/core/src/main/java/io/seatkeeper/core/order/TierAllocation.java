package io.seatkeeper.core.order;

import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Prices.TicketType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.ToIntBiFunction;
import org.jspecify.annotations.Nullable;

/** Allocates the tickets of one new order to price tiers. */
public final class TierAllocation {
  private final IntFunction<Prices> prices;
  private final ToIntBiFunction<Integer, String> ordered;
  private final long wallMillis;
  private final TicketCounts wanted = new TicketCounts();
  private final List<OrderItem> items = new ArrayList<>();

  /**
   * A ticket type that the order cannot have.
   *
   * @param status {@link TierStatus#SOLD_OUT} also if fewer tickets are left than it wants
   */
  public record UnavailableType(String ticketType, TierStatus status) {}

  /**
   * @param prices the prices of an event
   * @param ordered the tickets of an event and type in open and booked orders
   */
  public TierAllocation(
      List<OrderItem> requestedItems,
      IntFunction<Prices> prices,
      ToIntBiFunction<Integer, String> ordered,
      long wallMillis) {
    this.prices = prices;
    this.ordered = ordered;
    this.wallMillis = wallMillis;
    for (OrderItem item : requestedItems) {
      wanted.add(item.event(), item.ticketType(), item.quantity());
    }
    for (OrderItem item : requestedItems) {
      if (item.ticketType().isEmpty() && prices.apply(item.event()).hasTiers()) {
        fillTiers(item);
      } else {
        items.add(item);
      }
    }
  }

  /** The items; in events with tiers, each has a ticket type. */
  public List<OrderItem> items() {
    return items;
  }

  /** Takes what is left of the first type, then of each tier that follows it. */
  private void fillTiers(OrderItem item) {
    Prices list = prices.apply(item.event());
    TicketType type = list.ticketTypes().getFirst();
    int shortfall = item.quantity();
    for (TicketType next = nextTier(list, type); next != null; next = nextTier(list, type)) {
      int left = TierStatus.remaining(type.tier(), countIncludingOrder(item.event(), type.key()));
      boolean ended = status(item.event(), type) == TierStatus.ENDED;
      shortfall -= allocate(item, type, ended ? 0 : Math.min(shortfall, left));
      type = next;
    }
    allocate(item, type, shortfall);
  }

  private static @Nullable TicketType nextTier(Prices list, TicketType before) {
    return list.ticketTypes().stream()
        .filter(type -> type.tier().after().equals(before.key()))
        .findFirst()
        .orElse(null);
  }

  private int allocate(OrderItem item, TicketType type, int tickets) {
    if (tickets > 0) {
      items.add(new OrderItem(item.event(), item.object(), tickets, type.key()));
      wanted.add(item.event(), type.key(), tickets);
    }
    return tickets;
  }

  /** The first ticket type that is not available in the quantity wanted; null if all are. */
  public @Nullable UnavailableType findUnavailable() {
    for (OrderItem item : items) {
      TicketType type = prices.apply(item.event()).ticketType(item.ticketType());
      if (type == null) {
        continue;
      }
      TierStatus status = status(item.event(), type);
      if (status != TierStatus.ON_SALE) {
        return new UnavailableType(type.key(), status);
      }
      int left = TierStatus.remaining(type.tier(), ordered.applyAsInt(item.event(), type.key()));
      if (wanted.count(item.event(), type.key()) > left) {
        return new UnavailableType(type.key(), TierStatus.SOLD_OUT);
      }
    }
    return null;
  }

  /** An order that takes the last tickets of a tier opens the next one for itself. */
  private TierStatus status(int event, TicketType type) {
    return TierStatus.of(
        type,
        prices.apply(event),
        key ->
            key.equals(type.key())
                ? ordered.applyAsInt(event, key)
                : countIncludingOrder(event, key),
        wallMillis);
  }

  private int countIncludingOrder(int event, String ticketType) {
    return ordered.applyAsInt(event, ticketType) + wanted.count(event, ticketType);
  }
}
