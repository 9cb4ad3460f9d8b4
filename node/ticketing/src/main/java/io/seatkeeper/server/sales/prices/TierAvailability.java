package io.seatkeeper.server.sales.prices;

import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Prices.TicketType;
import io.seatkeeper.core.order.ReturnIndex;
import io.seatkeeper.core.order.TierStatus;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.server.sales.codes.PromoCodeStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of an event's price tiers at one moment.
 *
 * @param ordered the tickets in open and booked orders, by ticket type; empty without tiers
 * @param returned the offered tickets that are sold with their own type, because no other is on
 *     sale
 */
public record TierAvailability(
    Prices prices, Map<String, Integer> ordered, Map<String, Integer> returned, long wallMillis) {
  /** Call under the shard's lock. */
  public static TierAvailability of(EventView event, long wallMillis) {
    Prices prices = event.prices();
    Map<String, Integer> orderCounts = new HashMap<>();
    if (prices.hasTiers()) {
      prices
          .ticketTypes()
          .forEach(type -> orderCounts.put(type.key(), event.ticketsOrdered(type.key())));
    }
    TierAvailability unsold = new TierAvailability(prices, orderCounts, Map.of(), wallMillis);
    Map<String, Integer> returnCounts = new HashMap<>();
    for (ReturnIndex.Offer offer :
        prices.hasTiers() ? event.returnOffers() : List.<ReturnIndex.Offer>of()) {
      if (offer.ticket().buyerOrder().isEmpty()
          && !unsold.hasTypeOnSale(event, offer.ticket().object())) {
        returnCounts.merge(offer.ticket().ticketType(), 1, Integer::sum);
      }
    }
    return new TierAvailability(prices, orderCounts, returnCounts, wallMillis);
  }

  private boolean hasTypeOnSale(EventView event, int object) {
    String category = event.venue().categories().get(event.venue().object(object).category()).key();
    return prices.ticketTypes().stream()
        .anyMatch(type ->
            status(type) == TierStatus.ON_SALE
                && prices.price(category, type.key()) != null
                && !event.waitingList().header().hiddenTypes().contains(type.key()));
  }

  TierStatus status(TicketType type) {
    return returned.containsKey(type.key())
        ? TierStatus.ON_SALE
        : TierStatus.of(type, prices, key -> ordered.getOrDefault(key, 0), wallMillis);
  }

  /** Null if the type has no quantity. */
  @Nullable Integer remaining(TicketType type) {
    if (returned.containsKey(type.key())) {
      return returned.get(type.key());
    }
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
  public Prices advertisedPrices(List<String> hiddenTypes) {
    Prices visible = PromoCodeStore.withoutTypes(prices, hiddenTypes);
    List<String> closedTypes =
        visible.ticketTypes().stream()
            .filter(type -> status(type) != TierStatus.ON_SALE)
            .map(TicketType::key)
            .toList();
    return closedTypes.size() == visible.ticketTypes().size()
        ? visible
        : PromoCodeStore.withoutTypes(visible, closedTypes);
  }
}
