package io.seatkeeper.core.engine;

import io.seatkeeper.core.chart.Category;
import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.command.WaitingListCommand.Demand;
import io.seatkeeper.core.command.WaitingListCommand.Mode;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.core.outcome.Change.Reason;
import io.seatkeeper.core.pricing.PublicCategories;
import io.seatkeeper.core.pricing.TierBudget;
import io.seatkeeper.core.state.EventState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardState;
import io.seatkeeper.core.state.TokenTable;
import io.seatkeeper.core.waitinglist.AvailablePlaces;
import io.seatkeeper.core.waitinglist.AvailablePlaces.Group;
import io.seatkeeper.core.waitinglist.AvailablePlaces.Match;
import io.seatkeeper.core.waitinglist.WaitingList;
import io.seatkeeper.core.waitinglist.WaitingListEntry;
import io.seatkeeper.core.waitinglist.WaitingListEntry.Status;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Offers places to a waiting list, and sets aside those that nobody can be offered yet. Both are
 * ordinary holds: an offer under a token of its own, the rest under the list's token.
 */
final class WaitingListAllocator {
  private static final PurchaseScope GENERAL = PurchaseScope.of(ChannelAccess.GENERAL);

  private final ShardState state;
  private final TokenTable tokens;
  private final OwnershipChanges transfers;
  private final ChangeLog changes;

  WaitingListAllocator(ShardState state, OwnershipChanges transfers, ChangeLog changes) {
    this.state = state;
    this.tokens = state.tokens();
    this.transfers = transfers;
    this.changes = changes;
  }

  /** Whether a party could buy its tickets without the list. */
  boolean isOnPublicSale(EventState event, Demand demand) {
    List<Category> categories = event.venue().categories();
    TierBudget budget = new TierBudget(state.view(), event.view(), 0);
    OfferablePlaces places = new OfferablePlaces(event, new TreeMap<>(), budget);
    return IntStream.range(0, categories.size())
        .filter(category ->
            demand.categories().isEmpty()
                || demand.categories().contains(categories.get(category).key()))
        .filter(category -> isPublic(event, category))
        .anyMatch(category -> {
          int supply = budget.sellableUnsold(category);
          return places
              .inCategory(category, demand.quantity() <= supply ? TierBudget.UNLIMITED : supply)
              .fits(demand);
        });
  }

  private boolean isPublic(EventState event, int category) {
    return PublicCategories.includes(state.view(), event.view(), category);
  }

  /** Whether none of an offer's places is blocked, off sale or without a ticket. */
  boolean isOnSale(EventState event, long token) {
    TierBudget budget = new TierBudget(state.view(), event.view(), 0);
    return quantityHeldBy(event, token).keySet().stream()
        .allMatch(object ->
            event.objects().isForSale(object)
                && !event.objects().isBlocked(object)
                && PublicCategories.includesObject(state.view(), event.view(), object)
                && !budget.isOverdrawn(object));
  }

  /** Stores an entry's new status, and publishes it. */
  void storeAndPublish(EventState event, WaitingListEntry entry) {
    event.waitingList().put(entry);
    changes.addEventChange(event, EventFact.WAITING_LIST_ENTRY, entry.changeDetail());
  }

  /** Moves an entry to a status without an offer, and returns how many objects that released. */
  int endOffer(EventState event, WaitingListEntry entry, Status next) {
    Map<Integer, Integer> heldByObject = quantityHeldBy(event, entry.token());
    heldByObject.forEach((object, quantity) -> release(event, object, quantity, entry.token()));
    storeAndPublish(event, entry.withStatus(next));
    return heldByObject.size();
  }

  /** Whether the list may take a token's places away: none of them is being paid for. */
  boolean isRevocable(long token) {
    return token != 0 && state.orders().openOrdersOf(token).isEmpty();
  }

  /**
   * Makes every possible offer, then sets aside as many of the other places as are wanted.
   *
   * @param returnedObjects the objects that may have become available just now
   */
  void allocate(EventState event, Collection<Integer> returnedObjects) {
    WaitingList list = event.waitingList();
    dropUnusableToken(event);
    SaleState sale = event.sale().state();
    boolean closed =
        list.header().mode() == Mode.CLOSED || sale == SaleState.CLOSED || event.isDeleted();
    if (closed) {
      list.offers().stream()
          .filter(entry -> isRevocable(entry.token()))
          .forEach(entry -> endOffer(event, entry, Status.WAITING));
    } else if (list.header().mode() == Mode.OPEN && sale == SaleState.ON_SALE) {
      makeOffers(event);
    }
    List<Category> categories = event.venue().categories();
    int[] demand =
        IntStream.range(0, categories.size())
            .map(category ->
                closed || !isPublic(event, category)
                    ? 0
                    : list.ticketsWanted(categories.get(category).key()))
            .toArray();
    setAside(event, returnedObjects, demand);
    dropUnusableToken(event);
  }

  /** A token that holds nothing stays behind when its event moves, so it is not used again. */
  private void dropUnusableToken(EventState event) {
    WaitingList list = event.waitingList();
    long token = list.header().holdToken();
    if (!isRevocable(token) || !holdsAny(event, token)) {
      list.setHeader(list.header().withHoldToken(0));
    }
  }

  boolean holdsAny(EventState event, long token) {
    int slot = tokens.slotOf(token);
    return slot != TokenTable.UNKNOWN && tokens.quantityIn(slot, event.number()) > 0;
  }

  private void makeOffers(EventState event) {
    TierBudget budget = new TierBudget(state.view(), event.view(), 0);
    Map<Integer, AvailablePlaces> unlimitedPlaces = new TreeMap<>();
    boolean offered = true;
    while (offered) {
      offered =
          offerNext(event, budget, unlimitedPlaces, false)
              || offerNext(event, budget, unlimitedPlaces, true);
    }
  }

  /**
   * Serves the first party that fits, if there is one.
   *
   * @param unlimitedPlaces the places of the categories without a tier limit, which are found only
   *     once
   * @param anyPlaces whether tiers limit the size of parties instead of the number of places
   */
  private boolean offerNext(
      EventState event,
      TierBudget budget,
      Map<Integer, AvailablePlaces> unlimitedPlaces,
      boolean anyPlaces) {
    WaitingList list = event.waitingList();
    List<Category> categories = event.venue().categories();
    Candidate next = null;
    for (int category = 0; category < categories.size(); category++) {
      List<WaitingListEntry> line = list.queueHeads(categories.get(category).key());
      if (line.isEmpty() || !isPublic(event, category)) {
        continue;
      }
      int unsoldCount = budget.sellableUnsold(category);
      Function<Integer, AvailablePlaces> find =
          key ->
              new OfferablePlaces(event, quantityHeldBy(event, list.header().holdToken()), budget)
                  .inCategory(key, anyPlaces ? TierBudget.UNLIMITED : unsoldCount);
      AvailablePlaces places =
          unsoldCount == TierBudget.UNLIMITED
              ? unlimitedPlaces.computeIfAbsent(category, find)
              : find.apply(category);
      Match match =
          places.match(
              line.stream()
                  .takeWhile(entry -> !anyPlaces || entry.demand().quantity() <= unsoldCount)
                  .toList());
      if (match != null
          && (next == null
              || WaitingListEntry.compareTurns(match.entry(), next.match.entry()) < 0)) {
        next = new Candidate(match, places, line);
      }
    }
    if (next != null) {
      WaitingListEntry servedEntry = next.match.entry();
      next.line
          .subList(0, next.line.indexOf(servedEntry))
          .forEach(skippedEntry -> list.put(skippedEntry.withOneMoreSkip()));
      holdForEntry(event, servedEntry, next.places.take(next.match), budget);
    }
    return next != null;
  }

  private record Candidate(Match match, AvailablePlaces places, List<WaitingListEntry> line) {}

  private void holdForEntry(
      EventState event, WaitingListEntry entry, List<Group> groups, TierBudget budget) {
    long setAside = event.waitingList().header().holdToken();
    long token = issueToken(event);
    for (Group group : groups) {
      int quantity = group.area() ? group.size() : 1;
      for (int spot = group.spot(); spot < group.spot() + group.size() / quantity; spot++) {
        int object = event.venue().objectAt(spot);
        release(
            event, object, Math.min(quantity, quantityHeldBy(event, object, setAside)), setAside);
        transfers.hold(event, object, quantity, GENERAL, tokens.slotOf(token));
        budget.promise(object, quantity);
      }
    }
    storeAndPublish(event, entry.withOffer(token));
  }

  /**
   * Places that were on public sale before are left there.
   *
   * @param demand by category; counted down
   */
  private void setAside(EventState event, Collection<Integer> returnedObjects, int[] demand) {
    WaitingList list = event.waitingList();
    quantityHeldBy(event, list.header().holdToken())
        .forEach((object, heldCount) ->
            release(
                event,
                object,
                heldCount - consumeDemand(event, object, heldCount, demand),
                list.header().holdToken()));
    for (int object : returnedObjects) {
      int quantity = consumeDemand(event, object, freeQuantity(event, object), demand);
      if (quantity > 0) {
        if (list.header().holdToken() == 0) {
          long token = issueToken(event);
          list.setHeader(list.header().withHoldToken(token));
        }
        transfers.hold(event, object, quantity, GENERAL, tokens.slotOf(list.header().holdToken()));
      }
    }
  }

  private int consumeDemand(EventState event, int object, int max, int[] demand) {
    if (!OfferablePlaces.isEligible(event, object)) {
      return 0;
    }
    int category = event.venue().object(object).category();
    int quantity = Math.min(max, demand[category]);
    demand[category] -= quantity;
    return quantity;
  }

  /** The token lasts as long as any may; {@code StartOffer} shortens an offer's. */
  private long issueToken(EventState event) {
    WaitingList list = event.waitingList();
    long token;
    do {
      list.setHeader(list.header().afterTokenIssued());
      token = list.header().latestToken(event.number(), state.wallMillis());
    } while (tokens.slotOf(token) != TokenTable.UNKNOWN);
    tokens.register(
        token,
        event.origin().workspace(),
        TokenLease.UNNAMED + Long.toHexString(token),
        state.logMillis() + Limits.MAX_HOLD_MILLIS);
    return token;
  }

  /** The available places of an object; of an area, those in its general allotment. */
  static int freeQuantity(EventState event, int object) {
    if (event.objects().isArea(object)) {
      return GENERAL.freeCapacity(event, event.area(object));
    }
    return event.objects().status(object) == EventView.FREE ? 1 : 0;
  }

  static int quantityHeldBy(EventState event, int object, long token) {
    if (event.objects().isArea(object)) {
      return event.area(object).heldBy(token);
    }
    return token != 0 && event.tokenOf(object) == token ? 1 : 0;
  }

  /** A token's quantities by object, in the order in which it took them. */
  private Map<Integer, Integer> quantityHeldBy(EventState event, long token) {
    Map<Integer, Integer> quantities = new LinkedHashMap<>();
    int slot = tokens.slotOf(token);
    for (int i = 0; slot != TokenTable.UNKNOWN && i < tokens.holdingCount(slot); i++) {
      if (tokens.holdingEvent(slot, i) == event.number()) {
        quantities.put(
            tokens.holdingObject(slot, i),
            quantityHeldBy(event, tokens.holdingObject(slot, i), token));
      }
    }
    return quantities;
  }

  void release(EventState event, int object, int quantity, long token) {
    if (quantity > 0) {
      transfers.releaseHeld(event, object, quantity, tokens.slotOf(token), Reason.RELEASED);
    }
  }
}
