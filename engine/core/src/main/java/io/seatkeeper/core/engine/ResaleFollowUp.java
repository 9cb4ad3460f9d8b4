package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.ReturnIndex;
import io.seatkeeper.core.order.ReturnIndex.Offer;
import io.seatkeeper.core.order.TicketChange;
import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Change.EventChanged;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.core.outcome.Change.ObjectChanged;
import io.seatkeeper.core.outcome.Change.OrderChanged;
import io.seatkeeper.core.outcome.Change.Reason;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.EventState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderTable;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardState;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.core.waitinglist.WaitingListEntry;
import io.seatkeeper.core.waitinglist.WaitingListEntry.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Keeps returns and waiting lists in step with all other changes, within the same log entry. It
 * reads the changes that were made, so no command needs to know of either.
 */
final class ResaleFollowUp {
  private static final List<EventFact> REALLOCATING =
      List.of(
          EventFact.WAITING_LIST_CHANGED,
          EventFact.WAITING_LIST_ENTRY,
          EventFact.SALE_CHANGED,
          EventFact.SALE_OPENED,
          EventFact.CHART_CHANGED,
          EventFact.DELETED,
          EventFact.BROUGHT_BACK);

  private final ShardState state;
  private final ChangeLog changes;
  private final EventFence fence;
  private final WaitingListAllocator allocator;
  private final CorrectionHandler corrections;
  private final OrderTransitions orders;
  private final TreeMap<Integer, PendingChanges> touched = new TreeMap<>();
  private final List<Change> followUps = new ArrayList<>();
  private int read;

  ResaleFollowUp(
      ShardState state,
      ChangeLog changes,
      EventFence fence,
      WaitingListAllocator allocator,
      CorrectionHandler corrections,
      OrderTransitions orders) {
    this.state = state;
    this.changes = changes;
    this.fence = fence;
    this.allocator = allocator;
    this.corrections = corrections;
    this.orders = orders;
  }

  /** The unread changes of one event. */
  private static final class PendingChanges {
    final List<ObjectChanged> changes = new ArrayList<>();
    final TreeSet<Integer> objects = new TreeSet<>();
    final TreeSet<Integer> returned = new TreeSet<>();
    boolean reallocate;
  }

  /** Follows up on the changes since the last call. */
  void run() {
    List<Change> pendingChanges = changes.pending();
    for (; read < pendingChanges.size(); read++) {
      trackChange(pendingChanges.get(read));
    }
    if (touched.isEmpty()) {
      return;
    }
    touched.forEach(this::followUp);
    touched.clear();
    followUps.addAll(pendingChanges.subList(read, pendingChanges.size()));
    read = pendingChanges.size();
  }

  /** The follow-ups of the request, which is complete now. */
  List<Change> drainChanges() {
    read = 0;
    if (followUps.isEmpty()) {
      return List.of();
    }
    List<Change> batch = List.copyOf(followUps);
    followUps.clear();
    return batch;
  }

  private void trackChange(Change change) {
    EventState event = state.event(change.event());
    if (event == null) {
      return;
    }
    if (change instanceof OrderChanged orderChange) {
      trackPayment(event, orderChange);
      if (event.waitingList().size() > 0 && mayFreeTickets(event, orderChange)) {
        touched.computeIfAbsent(event.number(), _ -> new PendingChanges()).reallocate = true;
      }
    } else if (event.waitingList().size() > 0
        || state.orders().returns().hasOffers(event.number())) {
      PendingChanges changes = touched.computeIfAbsent(event.number(), _ -> new PendingChanges());
      if (change instanceof ObjectChanged object) {
        changes.changes.add(object);
        changes.objects.add(object.object());
        if (object.reason() != Reason.HELD && object.reason() != Reason.BOOKED) {
          changes.returned.add(object.object());
          changes.reallocate = true;
        }
      } else if (change instanceof EventChanged fact) {
        changes.reallocate |=
            REALLOCATING.contains(fact.fact())
                || (fact.fact() == EventFact.PRICED && supportsClaims());
        for (int object = 0;
            fact.fact() == EventFact.CHART_CHANGED && object < event.objects().size();
            object++) {
          changes.objects.add(object);
          changes.returned.add(object);
        }
      }
    }
  }

  private boolean supportsClaims() {
    return VersionedFeature.RETURN_CLAIMS.isEnabledAt(state.featureVersion());
  }

  /** An ended order frees its offer and its tiers; a payment frees the tier of a seller. */
  private boolean mayFreeTickets(EventState event, OrderChanged change) {
    return supportsClaims()
        && change.state() != OrderState.OPEN
        && (!change.state().isBooked() || event.prices().hasTiers());
  }

  /** A payment changes no object, and is published in only one of the order's events. */
  private void trackPayment(EventState event, OrderChanged change) {
    ReturnIndex returns = state.orders().returns();
    OrderView order = returns.isEmpty() ? null : state.orders().find(event.group(), change.order());
    for (OrderLine line : order == null ? List.<OrderLine>of() : order.lines()) {
      if (returns.hasOffers(line.event())) {
        touched.computeIfAbsent(line.event(), _ -> new PendingChanges()).objects.add(line.object());
      }
    }
  }

  private void followUp(int number, PendingChanges eventChanges) {
    EventState event = state.event(number);
    if (event == null || event.isFenced() || event.isFrozen()) {
      return;
    }
    try {
      for (int object : eventChanges.objects) {
        if (state.orders().returns().offersOf(number, object) != null) {
          settleReturns(event, object, eventChanges.changes);
        }
      }
      eventChanges.changes.forEach(change -> endOffer(event, change));
      if (eventChanges.reallocate && event.waitingList().size() > 0) {
        allocator.allocate(event, eventChanges.returned);
      }
    } catch (RuntimeException e) {
      fence.fence(event, e);
    }
  }

  private void endOffer(EventState event, ObjectChanged change) {
    WaitingListEntry entry = event.waitingList().offerOf(change.token());
    if (entry == null) {
      return;
    }
    if (change.reason() == Reason.BOOKED) {
      allocator.storeAndPublish(event, entry.withStatus(Status.PURCHASED));
    } else if (!allocator.holdsAny(event, entry.token())) {
      // Nobody loses their turn to an offer that they were not told of, or that staff took away.
      boolean waits =
          entry.status() == Status.ALLOCATED || change.reason() == Reason.STATUS_CHANGED;
      allocator.storeAndPublish(
          event,
          entry.withStatus(
              waits
                  ? Status.WAITING
                  : change.reason() == Reason.EXPIRED ? Status.EXPIRED : Status.DECLINED));
    }
  }

  /**
   * Ensures that every offered ticket has a place: an unbooked one, or one that an unpaid order has
   * claimed. The others were booked by a shop or a restore, and are resold.
   */
  private void settleReturns(EventState event, int object, List<ObjectChanged> objectChanges) {
    Map<String, Integer> claims = new TreeMap<>();
    for (Offer offer : claimedOffers(event, object)) {
      String buyer = offer.ticket().buyerOrder();
      OrderView claimingOrder = openClaimingOrder(event, offer);
      if (claims.merge(buyer, 1, Integer::sum)
          > (claimingOrder == null
              ? event.bookedBy(object, buyer)
              : claimingOrder.quantityOf(event.number(), object))) {
        claims.merge(buyer, -1, Integer::sum);
        assignClaim(event, offer, "");
      }
    }
    for (ObjectChanged change : objectChanges) {
      if (change.object() == object && change.reason() == Reason.BOOKED) {
        int max =
            Math.min(
                change.quantity(),
                event.bookedBy(object, change.order()) - claims.getOrDefault(change.order(), 0));
        for (Offer offer : offersWithoutPlace(event, object).stream().limit(max).toList()) {
          claims.merge(change.order(), 1, Integer::sum);
          assignClaim(event, offer, change.order());
        }
      }
    }
    offersWithoutPlace(event, object).forEach(offer -> resell(event, offer));
    for (Offer offer : claimedOffers(event, object)) {
      OrderView buyer = state.orders().find(event.group(), offer.ticket().buyerOrder());
      if (buyer == null || (openClaimingOrder(event, offer) == null && !buyer.awaitsPayment())) {
        resell(event, offer);
      }
    }
  }

  private @Nullable OrderView openClaimingOrder(EventState event, Offer offer) {
    OrderView buyer =
        supportsClaims() ? state.orders().find(event.group(), offer.ticket().buyerOrder()) : null;
    return buyer != null && buyer.state() == OrderState.OPEN ? buyer : null;
  }

  private List<Offer> claimedOffers(EventState event, int object) {
    ReturnIndex.Offers offers = state.orders().returns().offersOf(event.number(), object);
    return offers == null ? List.of() : List.copyOf(offers.booked());
  }

  /** The oldest offers, as many as there are more of them than unbooked places. */
  private List<Offer> offersWithoutPlace(EventState event, int object) {
    ReturnIndex.Offers offers = state.orders().returns().offersOf(event.number(), object);
    int status = event.objects().status(object);
    int places =
        event.objects().isArea(object)
            ? event.area(object).generalUnbooked()
            : !event.objects().isRemoved(object)
                    && (status == EventView.FREE || status == EventView.HELD)
                ? 1
                : 0;
    long claimCount =
        claimedOffers(event, object).stream()
            .filter(offer -> openClaimingOrder(event, offer) != null)
            .count();
    return offers == null
        ? List.of()
        : offers.unbooked().stream()
            .limit(Math.max(0, offers.unbooked().size() + claimCount - places))
            .toList();
  }

  private void assignClaim(EventState event, Offer offer, String buyerOrder) {
    assignClaim(state.orders(), event.group(), offer, buyerOrder);
  }

  /** Notes which order claims an offered ticket; none if the reference is empty. */
  static void assignClaim(OrderTable orders, String group, Offer offer, String buyerOrder) {
    orders.put(
        replaceTicketChange(
            Objects.requireNonNull(orders.find(group, offer.order())),
            offer,
            offer.ticket().withBuyerOrder(buyerOrder)));
  }

  private void resell(EventState event, Offer offer) {
    OrderView seller = sellerOrder(event, offer);
    TicketChange resale = offer.ticket().asResold(seller.corrections().count(), state.wallMillis());
    OrderView after =
        replaceTicketChange(corrections.withoutResoldTicket(resale, seller), offer, resale);
    if (supportsClaims() && !after.state().isBooked()) {
      after =
          replaceTicketChange(
              after,
              offer,
              resale.followedBy(
                  TicketAction.END_BY_RESALE, resale.corrections(), resale.wallMillis()));
    }
    orders.storeAndPublish(after, TicketAction.RESELL);
  }

  private OrderView sellerOrder(EventState event, Offer offer) {
    return Objects.requireNonNull(state.orders().find(event.group(), offer.order()));
  }

  private static OrderView replaceTicketChange(OrderView order, Offer offer, TicketChange next) {
    return order.withAnnotations(
        order
            .annotations()
            .withTickets(
                order.annotations().tickets().withoutChange(offer.ticket()).withChange(next)));
  }
}
