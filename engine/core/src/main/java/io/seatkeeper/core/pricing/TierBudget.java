package io.seatkeeper.core.pricing;

import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Prices.TicketType;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.TicketCounts;
import io.seatkeeper.core.order.TierStatus;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.TokenView;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.core.waitinglist.WaitingListEntry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The tickets that an event's tiers have left beyond those promised to its waiting list. Valid for
 * one moment.
 */
public final class TierBudget {

  public static final int UNLIMITED = Integer.MAX_VALUE;

  private final ShardView view;
  private final EventView event;
  private final long ownToken;

  private final Map<Integer, Integer> byCategory = new TreeMap<>();
  private @Nullable Map<Integer, Integer> promised;

  /**
   * @param ownToken its offer is not counted; 0 for none
   */
  public TierBudget(ShardView view, EventView event, long ownToken) {
    this.view = view;
    this.event = event;
    this.ownToken = ownToken;
  }

  /** The number of a category's unsold places that can still get a ticket. */
  public int sellableUnsold(int category) {
    int onSale = ticketsOnSale(category);
    return onSale == UNLIMITED ? UNLIMITED : Math.max(0, onSale - promisedIn(category));
  }

  /**
   * An object's offered tickets that are neither claimed nor promised. They need no room in a tier.
   */
  public int availableReturns(int object) {
    return Math.max(
        0, event.returnOffers(object, false).size() - promisedByObject().getOrDefault(object, 0));
  }

  /**
   * Whether offers have unsold places of an object, and the tiers too few tickets for all offers.
   */
  public boolean isOverdrawn(int object) {
    int category = event.venue().object(object).category();
    if (ticketsOnSale(category) == UNLIMITED
        || promisedByObject().getOrDefault(object, 0) <= event.returnOffers(object, false).size()) {
      return false;
    }
    List<TicketType> types = typesOnSale(category);
    return types.isEmpty()
        || promisedByCategory().keySet().stream()
            .map(this::typesOnSale)
            .anyMatch(pool -> pool.containsAll(types) && spareTickets(pool) < 0);
  }

  /**
   * Rejects the first of some new lines that takes a ticket which an offer needs.
   *
   * @param counts by how many tickets each type grows
   */
  public static @Nullable Rejected checkOffers(
      ShardView view, long ownToken, List<OrderLine> lines, TicketCounts counts) {
    Map<Integer, List<String>> exhaustedTiers = new TreeMap<>();
    for (OrderLine line : lines) {
      EventView event = Objects.requireNonNull(view.event(line.event()));
      if (event.prices().hasTiers()
          && event.waitingList().header().joins() > 0
          && counts.count(line.event(), line.ticketType()) > 0
          && exhaustedTiers
              .computeIfAbsent(
                  line.event(), _ -> new TierBudget(view, event, ownToken).typesExhaustedBy(counts))
              .contains(line.ticketType())) {
        return new Rejected(Rejection.TICKET_TYPE_SOLD_OUT, line.ticketType());
      }
    }
    return null;
  }

  /** The types of the categories whose offers would lack tickets, alone or together. */
  private List<String> typesExhaustedBy(TicketCounts addedTickets) {
    List<List<TicketType>> pools =
        new ArrayList<>(promisedByCategory().keySet().stream().map(this::typesOnSale).toList());
    pools.add(pools.stream().flatMap(List::stream).distinct().toList());
    return pools.stream()
        .filter(pool ->
            pool.stream().mapToInt(type -> addedTickets.count(event.event(), type.key())).sum()
                > spareTickets(pool))
        .flatMap(List::stream)
        .map(TicketType::key)
        .toList();
  }

  /** The tickets of some types, less the places of offers that can have no other type. */
  private long spareTickets(List<TicketType> pool) {
    return remainingTickets(pool)
        - promisedWith(types -> !types.isEmpty() && pool.containsAll(types));
  }

  private long remainingTickets(List<TicketType> types) {
    return types.stream()
        .mapToLong(type -> TierStatus.remaining(type.tier(), event.ticketsOrdered(type.key())))
        .sum();
  }

  /** Counts places that were offered after this budget was first read. */
  public void promise(int object, int quantity) {
    if (promised != null) {
      promised.merge(object, quantity, Integer::sum);
      byCategory.clear();
    }
  }

  private int ticketsOnSale(int category) {
    if (!event.prices().hasTiers()
        || !VersionedFeature.RETURN_CLAIMS.isEnabledAt(view.featureVersion())) {
      return UNLIMITED;
    }
    return (int) Math.min(UNLIMITED, remainingTickets(typesOnSale(category)));
  }

  /** The types on sale to everybody, with the tiers that open as those sell out. */
  private List<TicketType> typesOnSale(int category) {
    Prices prices = event.prices();
    String key = event.venue().categories().get(category).key();
    List<TicketType> types = new ArrayList<>();
    for (TicketType type : prices.ticketTypes()) {
      TierStatus status = TierStatus.of(type, prices, event::ticketsOrdered, view.wallMillis());
      boolean follows =
          status == TierStatus.UPCOMING
              && type.tier().fromWallMillis() <= view.wallMillis()
              && types.stream().anyMatch(before -> before.key().equals(type.tier().after()));
      if ((status == TierStatus.ON_SALE || follows)
          && prices.price(key, type.key()) != null
          && !isHidden(type.key())) {
        types.add(type);
      }
    }
    return types;
  }

  private boolean isHidden(String type) {
    return event.waitingList().header().hiddenTypes().contains(type);
  }

  /** The unsold places of offers in all categories that share a ticket type with this one. */
  private int promisedIn(int category) {
    List<TicketType> categoryTypes = typesOnSale(category);
    return promisedWith(types -> !Collections.disjoint(categoryTypes, types));
  }

  private int promisedWith(Predicate<List<TicketType>> matches) {
    return promisedByCategory().entrySet().stream()
        .filter(entry -> matches.test(typesOnSale(entry.getKey())))
        .mapToInt(Map.Entry::getValue)
        .sum();
  }

  /** The unsold places of offers. */
  private Map<Integer, Integer> promisedByCategory() {
    if (byCategory.isEmpty()) {
      promisedByObject()
          .forEach((object, places) -> {
            int supply = places - event.returnOffers(object, false).size();
            if (supply > 0) {
              byCategory.merge(event.venue().object(object).category(), supply, Integer::sum);
            }
          });
    }
    return byCategory;
  }

  /**
   * The places of offers by object. An offer with an open order is counted by its tiers instead.
   */
  private Map<Integer, Integer> promisedByObject() {
    if (promised == null) {
      promised = new TreeMap<>();
      for (WaitingListEntry entry : event.waitingList().offers()) {
        TokenView token =
            entry.token() == ownToken || !view.openOrders(entry.token()).isEmpty()
                ? null
                : view.token(entry.token());
        for (Selection selection : token == null ? List.<Selection>of() : token.selections()) {
          for (int i = 0; selection.event() == event.event() && i < selection.size(); i++) {
            promise(selection.object(i), selection.quantity(i));
          }
        }
      }
    }
    return promised;
  }
}
