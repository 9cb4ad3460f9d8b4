package io.seatkeeper.simulation.resale;

import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Prices.TicketType;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.simulation.rule.ModelRejection;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/**
 * The tickets that tiers have left for a waiting list. Every count is taken anew.
 *
 * @param ownToken its offer is not counted; 0 for none
 */
public record NaiveTierBudget(ShardView view, EventView event, long ownToken) {

  public long unsoldTickets(int category) {
    return Math.max(0, balance(category));
  }

  public boolean isOverdrawn(int object) {
    int category = event.venue().object(object).category();
    List<TicketType> types = typesOnSale(category);
    return balance(category) != Long.MAX_VALUE
        && quantityInOffers(object) > event.returnOffers(object, false).size()
        && (types.isEmpty()
            || typesPerOfferedPlace().stream()
                .anyMatch(pool -> pool.containsAll(types) && lacksTickets(pool, _ -> 0)));
  }

  /** Rejects more tickets of a type if offers would then lack theirs. */
  public void checkOffers(String type, ToIntFunction<String> additions) {
    if (view.featureVersion() < 24
        || !event.prices().hasTiers()
        || additions.applyAsInt(type) <= 0) {
      return;
    }
    List<List<TicketType>> pools = typesPerOfferedPlace();
    pools.add(pools.stream().flatMap(List::stream).distinct().toList());
    ModelRejection.throwIf(
        pools.stream()
            .anyMatch(pool ->
                pool.stream().anyMatch(other -> other.key().equals(type))
                    && lacksTickets(pool, additions)),
        Rejection.TICKET_TYPE_SOLD_OUT,
        type);
  }

  private boolean lacksTickets(List<TicketType> pool, ToIntFunction<String> additions) {
    return pool.stream().allMatch(type -> type.tier().quantity() > 0)
        && pool.stream()
                .mapToLong(type ->
                    type.tier().quantity()
                        - event.ticketsOrdered(type.key())
                        - additions.applyAsInt(type.key()))
                .sum()
            < typesPerOfferedPlace().stream()
                .filter(types -> !types.isEmpty() && pool.containsAll(types))
                .count();
  }

  /** The possible types of each unsold place in an offer. */
  private List<List<TicketType>> typesPerOfferedPlace() {
    List<List<TicketType>> choices = new ArrayList<>();
    for (int object = 0; object < event.venue().objectCount(); object++) {
      for (int place = quantityInOffers(object);
          place > 0 && place > event.returnOffers(object, false).size();
          place--) {
        choices.add(typesOnSale(event.venue().object(object).category()));
      }
    }
    return choices;
  }

  private long balance(int category) {
    List<TicketType> types = typesOnSale(category);
    if (view.featureVersion() < 24
        || !event.prices().hasTiers()
        || types.stream().anyMatch(type -> type.tier().quantity() == 0)) {
      return Long.MAX_VALUE;
    }
    return types.stream()
            .mapToLong(type -> type.tier().quantity() - event.ticketsOrdered(type.key()))
            .sum()
        - promisedTickets(category);
  }

  public int availableReturns(int object) {
    return Math.max(0, event.returnOffers(object, false).size() - quantityInOffers(object));
  }

  private int promisedTickets(int category) {
    return IntStream.range(0, event.venue().objectCount())
        .filter(object ->
            quantityInOffers(object) > 0
                && typesOnSale(event.venue().object(object).category()).stream()
                    .anyMatch(typesOnSale(category)::contains))
        .map(object ->
            Math.max(0, quantityInOffers(object) - event.returnOffers(object, false).size()))
        .sum();
  }

  private int quantityInOffers(int object) {
    if (event.venue().areaOf(object) < 0) {
      return isOffer(event.token(object)) ? 1 : 0;
    }
    return event.areaShares(object).stream()
        .filter(share -> isOffer(share.token()))
        .mapToInt(EventView.AreaShareView::quantity)
        .sum();
  }

  private boolean isOffer(long token) {
    return token != 0
        && token != ownToken
        && event.waitingList().offerOf(token) != null
        && view.openOrders(token).isEmpty();
  }

  private List<TicketType> typesOnSale(int category) {
    return event.prices().ticketTypes().stream()
        .filter(type -> isOnSale(type, event.venue().categories().get(category).key()))
        .toList();
  }

  private boolean isOnSale(TicketType type, String category) {
    TicketType before = event.prices().ticketType(type.tier().after());
    return !isEndedOrSoldOut(type)
        && type.tier().fromWallMillis() <= view.wallMillis()
        && event.prices().price(category, type.key()) != null
        && !event.waitingList().header().hiddenTypes().contains(type.key())
        && (before == null
            || isEndedOrSoldOut(before)
            || event.ticketsOrdered(type.key()) > 0
            || isOnSale(before, category));
  }

  private boolean isEndedOrSoldOut(TicketType type) {
    Prices.Tier tier = type.tier();
    return (tier.untilWallMillis() > 0 && tier.untilWallMillis() <= view.wallMillis())
        || (tier.quantity() > 0 && event.ticketsOrdered(type.key()) >= tier.quantity());
  }
}
