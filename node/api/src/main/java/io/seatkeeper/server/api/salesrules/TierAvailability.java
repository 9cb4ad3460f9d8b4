package io.seatkeeper.server.api.salesrules;

import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Prices.TicketType;
import io.seatkeeper.core.order.TierStatus;
import io.seatkeeper.core.state.EventView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of an event's price tiers at one moment.
 *
 * @param ordered the tickets in open and booked orders, by ticket type; empty without tiers
 */
public record TierAvailability(Prices prices, Map<String, Integer> ordered, long wallMillis) {
  /** Call under the shard's lock. */
  public static TierAvailability of(EventView event, long wallMillis) {
    Prices prices = event.prices();
    Map<String, Integer> ordered = new HashMap<>();
    if (prices.hasTiers()) {
      prices
          .ticketTypes()
          .forEach(type -> ordered.put(type.key(), event.ticketsOrdered(type.key())));
    }
    return new TierAvailability(prices, ordered, wallMillis);
  }

  TierStatus status(TicketType type) {
    return TierStatus.of(type, prices, key -> ordered.getOrDefault(key, 0), wallMillis);
  }

  /** Null if the type has no quantity. */
  @Nullable Integer remaining(TicketType type) {
    return type.tier().quantity() == 0
        ? null
        : TierStatus.remaining(type.tier(), ordered.getOrDefault(type.key(), 0));
  }

  /** The time until the next tier starts or ends by its date; null if none will. */
  @Nullable Long changesInMillis() {
    return prices.ticketTypes().stream()
        .flatMap(type -> Stream.of(type.tier().fromWallMillis(), type.tier().untilWallMillis()))
        .map(at -> at - wallMillis)
        .filter(millis -> millis > 0)
        .min(Long::compare)
        .orElse(null);
  }

  /** The prices to advertise: the visible types on sale, or all visible types if none is. */
  public Prices advertised(List<String> hidden) {
    Prices visible = PromoCodeStore.without(prices, hidden);
    List<String> closed =
        visible.ticketTypes().stream()
            .filter(type -> status(type) != TierStatus.ON_SALE)
            .map(TicketType::key)
            .toList();
    return closed.size() == visible.ticketTypes().size()
        ? visible
        : PromoCodeStore.without(visible, closed);
  }
}
