package io.seatkeeper.core.pricing;

import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Prices.TicketType;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.order.TierStatus;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.TokenView;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.core.waitinglist.WaitingListEntry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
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
  private final Map<Integer, Integer> taken = new TreeMap<>();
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
  public int unsold(int category) {
    int onSale = onSale(category);
    return onSale == UNLIMITED ? UNLIMITED : Math.max(0, onSale - promisedIn(category));
  }

  /**
   * An object's offered tickets that are neither claimed nor promised. They need no room in a tier.
   */
  public int returned(int object) {
    return Math.max(0, event.returns(object, false).size() - promised().getOrDefault(object, 0));
  }

  /**
   * Whether offers have unsold places of an object, and the tiers too few tickets for all offers.
   */
  public boolean isOverdrawn(int object) {
    int category = event.venue().object(object).category();
    int onSale = onSale(category);
    return onSale != UNLIMITED
        && promised().getOrDefault(object, 0) > event.returns(object, false).size()
        && (onSale == 0 || promisedIn(category) > onSale);
  }

  /** Counts an item, and returns whether every offer can still be bought. */
  boolean take(OrderItem item) {
    int category = event.venue().object(item.object()).category();
    return isHidden(item.ticketType())
        || taken.merge(category, item.quantity(), Integer::sum) <= unsold(category)
        || promisedIn(category) == 0;
  }

  /** Counts places that were offered after this budget was first read. */
  public void promise(int object, int quantity) {
    if (promised != null) {
      promised.merge(object, quantity, Integer::sum);
    }
  }

  private int onSale(int category) {
    if (!event.prices().hasTiers()
        || !VersionedFeature.RETURN_CLAIMS.isIn(view.behaviourVersion())) {
      return UNLIMITED;
    }
    return (int)
        Math.min(
            UNLIMITED,
            types(category).stream()
                .mapToLong(
                    type -> TierStatus.remaining(type.tier(), event.ticketsOrdered(type.key())))
                .sum());
  }

  /** The types on sale to everybody, with the tiers that open as those sell out. */
  private List<TicketType> types(int category) {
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
    Map<Integer, Integer> byCategory = new TreeMap<>();
    promised()
        .forEach(
            (object, places) ->
                byCategory.merge(
                    event.venue().object(object).category(),
                    Math.max(0, places - event.returns(object, false).size()),
                    Integer::sum));
    List<TicketType> own = types(category);
    return byCategory.entrySet().stream()
        .filter(each -> !Collections.disjoint(own, types(each.getKey())))
        .mapToInt(Map.Entry::getValue)
        .sum();
  }

  /**
   * The places of offers by object. An offer with an open order is counted by its tiers instead.
   */
  private Map<Integer, Integer> promised() {
    if (promised == null) {
      promised = new TreeMap<>();
      for (WaitingListEntry entry : event.waitingList().offers()) {
        TokenView token =
            entry.token() == ownToken || !view.openOrders(entry.token()).isEmpty()
                ? null
                : view.token(entry.token());
        for (Selection held : token == null ? List.<Selection>of() : token.selections()) {
          for (int at = 0; held.event() == event.event() && at < held.size(); at++) {
            promise(held.object(at), held.quantity(at));
          }
        }
      }
    }
    return promised;
  }
}
