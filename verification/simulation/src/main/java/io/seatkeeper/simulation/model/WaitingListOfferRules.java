package io.seatkeeper.simulation.model;

import io.seatkeeper.core.chart.Category;
import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.command.WaitingListCommand.Demand;
import io.seatkeeper.core.command.WaitingListCommand.Mode;
import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Change.EventChanged;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.core.outcome.Change.ObjectChanged;
import io.seatkeeper.core.outcome.Change.Reason;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.waitinglist.WaitingListEntry;
import io.seatkeeper.core.waitinglist.WaitingListEntry.Status;
import io.seatkeeper.simulation.queue.NaiveWaitingList;
import io.seatkeeper.simulation.resale.NaiveTierBudget;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Model rules for allocating places to a waiting list. Each offer recomputes everything. */
final class WaitingListOfferRules {
  static final long THIRTY_DAYS_MILLIS = 30L * 24 * 60 * 60 * 1000;

  private final NaiveShard shard;
  private final ReleaseRules releaseRules;

  WaitingListOfferRules(NaiveShard shard, ReleaseRules releaseRules) {
    this.shard = shard;
    this.releaseRules = releaseRules;
  }

  /** Whether the places of an order that ends stay with an offer. */
  static boolean keepsPlaces(NaiveEvent event, OrderView order) {
    return event.shard.featureVersion >= 24
        && order.state() == OrderState.OPEN
        && event.waitingList.offerOf(order.token()) != null;
  }

  /** Ends offers that were bought or lost, then allocates if anything has made room. */
  void onChanges(NaiveEvent event, List<Change> changes) {
    Set<Integer> returnedObjects = new TreeSet<>();
    boolean reallocate = false;
    for (Change change : changes) {
      if (change instanceof ObjectChanged object) {
        closeOfferIfOver(event, object);
        if (object.reason() != Reason.HELD && object.reason() != Reason.BOOKED) {
          returnedObjects.add(object.object());
        }
      } else if (change instanceof Change.OrderChanged order) {
        reallocate |=
            shard.featureVersion >= 24
                && (order.state().isBooked()
                    ? event.prices.hasTiers()
                    : order.state() != OrderState.OPEN);
      } else if (change instanceof EventChanged fact) {
        reallocate |= shard.featureVersion >= 24 && fact.fact() == EventFact.PRICED;
        reallocate |= fact.fact().name().matches("WAITING_LIST_.*|SALE_.*|DELETED|BROUGHT_BACK");
        if (fact.fact() == EventFact.CHART_CHANGED) {
          event.objects.forEach(object -> returnedObjects.add(object.index));
        }
      }
    }
    if ((reallocate || !returnedObjects.isEmpty()) && !event.waitingList.entries.isEmpty()) {
      allocate(event, returnedObjects);
    }
  }

  private void closeOfferIfOver(NaiveEvent event, ObjectChanged change) {
    WaitingListEntry entry = event.waitingList.offerOf(change.token());
    if (entry != null && change.reason() == Reason.BOOKED) {
      updateEntry(event, entry.withStatus(Status.PURCHASED));
    } else if (entry != null && event.quantityHeldBy(entry.token()) == 0) {
      Status next =
          switch (change.reason()) {
            case EXPIRED -> Status.EXPIRED;
            case STATUS_CHANGED -> Status.WAITING;
            default -> Status.DECLINED;
          };
      updateEntry(
          event, entry.withStatus(entry.status() == Status.ALLOCATED ? Status.WAITING : next));
    }
  }

  private void allocate(NaiveEvent event, Set<Integer> returnedObjects) {
    NaiveWaitingList list = event.waitingList;
    dropUnusedToken(event);
    boolean closed =
        list.header.mode() == Mode.CLOSED
            || event.sale.state() == SaleState.CLOSED
            || event.deleted();
    for (WaitingListEntry entry : closed ? list.offers() : List.<WaitingListEntry>of()) {
      if (shard.openOrders(entry.token()).isEmpty()) {
        releaseOffer(event, entry, Status.WAITING);
      }
    }
    boolean offering =
        !closed && list.header.mode() == Mode.OPEN && event.sale.state() == SaleState.ON_SALE;
    while (offering) {
      offering =
          makeNextOffer(event, false) || (event.prices.hasTiers() && makeNextOffer(event, true));
    }
    Map<String, Integer> kept = new TreeMap<>();
    for (NaiveObject object : heldObjects(event, list.header.holdToken())) {
      int quantity = object.heldBy(list.header.holdToken());
      release(
          object,
          quantity - (closed ? 0 : quantityToSetAside(object, quantity, kept)),
          list.header.holdToken());
    }
    for (int index : closed ? Set.<Integer>of() : returnedObjects) {
      NaiveObject object = event.objects.get(index);
      int quantity = quantityToSetAside(object, freeCapacity(object), kept);
      if (quantity > 0 && list.header.holdToken() == 0) {
        long token = issueToken(event);
        list.header = list.header.withHoldToken(token);
      }
      hold(object, quantity, list.header.holdToken());
    }
    dropUnusedToken(event);
  }

  private int quantityToSetAside(NaiveObject object, int max, Map<String, Integer> kept) {
    if (!isEligible(object)) {
      return 0;
    }
    String category = categories(object.event).get(object.definition.category());
    int quantity =
        Math.min(
            max, object.event.waitingList.ticketsWanted(category) - kept.getOrDefault(category, 0));
    kept.merge(category, quantity, Integer::sum);
    return quantity;
  }

  private void dropUnusedToken(NaiveEvent event) {
    long token = event.waitingList.header.holdToken();
    if (heldObjects(event, token).isEmpty() || !shard.openOrders(token).isEmpty()) {
      event.waitingList.header = event.waitingList.header.withHoldToken(0);
    }
  }

  /** Serves the first entry of the whole list for which the entries before it leave enough. */
  private boolean makeNextOffer(NaiveEvent event, boolean anyPlaces) {
    NaiveWaitingList list = event.waitingList;
    long setAside = list.header.holdToken();
    Map<String, List<List<NaiveObject>>> left = new TreeMap<>();
    Set<String> largestSaved = new TreeSet<>();
    for (WaitingListEntry entry : List.copyOf(list.entries)) {
      for (String category : categories(event)) {
        if (!list.waitingFor(category).contains(entry)) {
          continue;
        }
        List<List<NaiveObject>> groups =
            left.computeIfAbsent(
                category, _ -> adjacentGroups(event, category, setAside, anyPlaces));
        if (anyPlaces && entry.demand().quantity() > unsoldTickets(event, category)) {
          groups.clear();
        }
        List<NaiveObject> places = choosePlaces(entry.demand(), groups);
        if (!places.isEmpty()) {
          list.queueHeads(category).stream()
              .takeWhile(head -> WaitingListEntry.compareTurns(head, entry) < 0)
              .forEach(head -> list.put(head.withOneMoreSkip()));
          long token = issueToken(event);
          for (NaiveObject object : places.stream().distinct().toList()) {
            int quantity = Collections.frequency(places, object);
            release(object, Math.min(quantity, object.heldBy(setAside)), setAside);
            hold(object, quantity, token);
          }
          updateEntry(event, entry.withOffer(token));
          return true;
        }
        boolean saves = entry.passed() >= 5 && list.queueHeads(category).contains(entry);
        if (saves && entry.demand().split()) {
          groups.clear();
        } else if (saves && !groups.isEmpty() && largestSaved.add(category)) {
          groups.removeLast();
        }
      }
    }
    return false;
  }

  /** One object for each ticket; none if the party does not fit. */
  static List<NaiveObject> choosePlaces(Demand demand, List<List<NaiveObject>> groups) {
    for (List<NaiveObject> group : groups) {
      if (group.size() >= demand.quantity()) {
        return group.subList(0, demand.quantity());
      }
    }
    List<NaiveObject> places = groups.reversed().stream().flatMap(List::stream).toList();
    return demand.split() && places.size() >= demand.quantity()
        ? places.subList(0, demand.quantity())
        : List.of();
  }

  /** Adjacent seats, or an area once for each place in it; the smallest first. */
  List<List<NaiveObject>> adjacentGroups(
      NaiveEvent event, String category, long token, boolean anyPlaces) {
    Map<NaiveObject, Integer> offerable =
        offerablePlaces(
            event, category, token, anyPlaces ? Long.MAX_VALUE : unsoldTickets(event, category));
    List<List<NaiveObject>> groups = new ArrayList<>();
    for (int spot = 0; spot < event.venue.spotCount(); spot++) {
      NaiveObject object = event.objects.get(event.venue.objectAt(spot));
      int places = offerable.getOrDefault(object, 0);
      if (places > 0) {
        if (groups.isEmpty() || !isAdjacent(groups.getLast().getLast(), object)) {
          groups.add(new ArrayList<>());
        }
        groups.getLast().addAll(Collections.nCopies(places, object));
      }
    }
    groups.sort(Comparator.comparingInt(List::size));
    return groups;
  }

  long unsoldTickets(NaiveEvent event, String category) {
    return new NaiveTierBudget(shard, event, 0).unsoldTickets(categories(event).indexOf(category));
  }

  private Map<NaiveObject, Integer> offerablePlaces(
      NaiveEvent event, String category, long token, long unsoldCount) {
    Map<NaiveObject, Integer> places = new HashMap<>();
    List<NaiveObject> objects =
        event.objects.stream()
            .filter(object ->
                !object.definition.isRemoved()
                    && freeCapacity(object) + object.heldBy(token) > 0
                    && categories(event).get(object.definition.category()).equals(category)
                    && isEligible(object))
            .sorted(Comparator.comparingInt(object -> object.isArea() ? -1 : object.spot()))
            .toList();
    long left = unsoldCount;
    for (NaiveObject object : objects) {
      int room = freeCapacity(object) + object.heldBy(token);
      int returnCount =
          unsoldCount == Long.MAX_VALUE
              ? 0
              : Math.min(room, new NaiveTierBudget(shard, event, 0).availableReturns(object.index));
      int unsoldTaken = (int) Math.min(left, room - returnCount);
      left -= unsoldTaken;
      places.put(object, returnCount + unsoldTaken);
    }
    return places;
  }

  private static boolean isAdjacent(NaiveObject left, NaiveObject right) {
    Venue venue = left.event.venue;
    return !left.isArea()
        && !right.isArea()
        && left.spot() + 1 == right.spot()
        && venue.runAt(left.spot()) >= 0
        && venue.runAt(left.spot()) == venue.runAt(right.spot())
        && left.definition.section() == right.definition.section();
  }

  private boolean isEligible(NaiveObject object) {
    boolean offered =
        object.event.returnOffers().stream()
            .anyMatch(offer -> offer.ticket().object() == object.index);
    boolean seat =
        object.definition.kind() == ObjectKind.SEAT && (object.channel.isEmpty() || offered);
    return (seat || object.isArea())
        && object.forSale
        && !object.isBlocked()
        && !object.definition.accessible()
        && !object.definition.companion()
        && hasPublicPrice(object);
  }

  /** Whether a fan without a promo code has a ticket type for an object. */
  boolean hasPublicPrice(NaiveObject object) {
    NaiveEvent event = object.event;
    String category = categories(event).get(object.definition.category());
    return shard.featureVersion < 34
        || event.prices.isFree()
        || event.prices.ticketTypes().stream()
            .filter(type -> !event.waitingList.header.hiddenTypes().contains(type.key()))
            .anyMatch(type -> event.prices.price(category, type.key()) != null);
  }

  static int freeCapacity(NaiveObject object) {
    return object.isArea()
        ? object.allotments().getFirst().capacity() - object.takenInChannel("")
        : object.isFree() ? 1 : 0;
  }

  static List<String> categories(NaiveEvent event) {
    return event.venue.categories().stream().map(Category::key).toList();
  }

  private long issueToken(NaiveEvent event) {
    event.waitingList.header = event.waitingList.header.afterTokenIssued();
    long token = event.waitingList.header.latestToken(event.number, shard.wallMillis);
    shard.tokens.add(
        new NaiveToken(
            token,
            event.workspace,
            "token:" + Long.toHexString(token),
            shard.now + THIRTY_DAYS_MILLIS));
    return token;
  }

  List<NaiveObject> heldObjects(NaiveEvent event, long number) {
    NaiveToken token = shard.knownToken(number);
    return token == null
        ? List.of()
        : token.held.stream().filter(object -> object.event == event).toList();
  }

  private void hold(NaiveObject object, int quantity, long token) {
    if (quantity > 0) {
      HoldRules.holdObject(
          shard,
          Objects.requireNonNull(shard.knownToken(token)),
          object,
          quantity,
          ChannelAccess.GENERAL);
    }
  }

  void release(NaiveObject object, int quantity, long token) {
    if (quantity > 0) {
      releaseRules.release(object, quantity, token, "");
    }
  }

  int releaseOffer(NaiveEvent event, WaitingListEntry entry, Status next) {
    List<NaiveObject> objects = heldObjects(event, entry.token());
    objects.forEach(object -> release(object, object.heldBy(entry.token()), entry.token()));
    updateEntry(event, entry.withStatus(next));
    return objects.size();
  }

  void updateEntry(NaiveEvent event, WaitingListEntry entry) {
    event.waitingList.put(entry);
    shard.recordChange(event.eventChanged(EventFact.WAITING_LIST_ENTRY, entry.changeDetail()));
  }
}
