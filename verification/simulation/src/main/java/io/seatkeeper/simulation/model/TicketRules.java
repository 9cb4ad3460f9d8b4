package io.seatkeeper.simulation.model;

import static io.seatkeeper.simulation.issuing.IssuingRules.hasTickets;

import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.OrderCommand.ChangeTicket;
import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.order.IssuedFacts;
import io.seatkeeper.core.order.IssuedTicket;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.ReturnIndex.Offer;
import io.seatkeeper.core.order.TicketChange;
import io.seatkeeper.core.order.TicketHistory;
import io.seatkeeper.core.order.TicketPlace;
import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Change.ObjectChanged;
import io.seatkeeper.core.outcome.Change.Reason;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.waitinglist.WaitingListEntry;
import io.seatkeeper.core.waitinglist.WaitingListEntry.Status;
import io.seatkeeper.simulation.issuing.IssuingRules;
import io.seatkeeper.simulation.rule.ModelRejection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Model rules for returns and transfers. */
final class TicketRules {
  private final NaiveShard shard;
  private final ReleaseRules releaseRules;
  private final WaitingListOfferRules offerRules;
  private final CorrectionRules correctionRules;

  TicketRules(
      NaiveShard shard,
      ReleaseRules releaseRules,
      WaitingListOfferRules offerRules,
      CorrectionRules correctionRules) {
    this.shard = shard;
    this.releaseRules = releaseRules;
    this.offerRules = offerRules;
    this.correctionRules = correctionRules;
  }

  static List<Offer> offers(NaiveShard shard, int event) {
    return shard.orders.stream()
        .filter(order -> order.state().isBooked())
        .flatMap(order ->
            order.annotations().tickets().offeredTickets().stream()
                .map(ticket -> new Offer(order.reference(), ticket)))
        .filter(offer -> offer.ticket().event() == event)
        .sorted(
            Comparator.comparingInt((Offer offer) -> offer.ticket().object())
                .thenComparing(Offer.oldestFirst()))
        .toList();
  }

  Outcome change(ChangeTicket command) {
    TicketAction action = command.action();
    ModelRejection.throwIf(!action.isCommand(), Rejection.MALFORMED_COMMAND, "action");
    ModelRejection.throwIf(command.ordinal() >>> 16 != 0, Rejection.MALFORMED_COMMAND, "ordinal");
    ModelRejection.throwIf(
        (action == TicketAction.TRANSFER) != (command.transfer() != 0),
        Rejection.MALFORMED_COMMAND,
        "transfer");
    OrderView order = shard.requireOrder(command);
    NaiveEvent event = shard.requireUndeletedEvent(command.event());
    TicketHistory history = order.annotations().tickets();
    if (history.transfers().stream().anyMatch(other -> other.transfer() == command.transfer())) {
      return new Outcome.OrderConfirmed(order.reference(), 0);
    }
    ModelRejection.throwIf(!hasTickets(order), Rejection.ORDER_STEP_NOT_POSSIBLE, order.state());
    ModelRejection.throwIf(
        command.corrections() != order.corrections().count(),
        Rejection.ORDER_CORRECTED,
        order.reference());
    TicketChange offer = history.offerOf(command.event(), command.object(), command.ordinal());
    ModelRejection.throwIf(
        offer != null && action == TicketAction.TRANSFER,
        Rejection.RETURN_PENDING,
        order.reference());
    int objects = 0;
    boolean withdraws =
        action == TicketAction.WITHDRAW_RETURN || action == TicketAction.EXPIRE_RETURN;
    if (withdraws && offer != null) {
      objects = withdrawReturn(event, order, offer, action);
    } else if (!withdraws && offer == null) {
      objects = offerOrTransfer(event, order, command);
    }
    return new Outcome.OrderConfirmed(order.reference(), objects);
  }

  private int offerOrTransfer(NaiveEvent event, OrderView order, ChangeTicket command) {
    TicketHistory history = order.annotations().tickets();
    boolean returning = command.action() == TicketAction.OFFER_RETURN;
    for (TicketChange transfer : history.transfers()) {
      boolean from =
          transfer.corrections() == command.corrections()
              && transfer.isForTicket(event.number, command.object(), command.ordinal());
      boolean to = returning && history.ordinalAfter(transfer.transfer()) == command.ordinal();
      ModelRejection.throwIf(from || to, Rejection.TICKET_TRANSFERRED, order.reference());
    }
    Object label =
        event.hasObject(command.object())
            ? event.objects.get(command.object()).definition.label()
            : command.object();
    long tickets =
        order.lines().stream()
            .filter(line ->
                line.event() == event.number
                    && line.object() == command.object()
                    && line.ticketType().equals(command.ticketType()))
            .mapToInt(OrderLine::quantity)
            .sum();
    long offeredCount =
        history.offeredTickets().stream()
            .filter(offer ->
                offer.event() == event.number
                    && offer.object() == command.object()
                    && offer.ticketType().equals(command.ticketType()))
            .count();
    IssuedFacts facts = IssuingRules.known(order, shard.featureVersion);
    TicketPlace place =
        new TicketPlace(event.number, command.object(), command.ordinal(), command.ticketType());
    IssuedTicket ticket = facts == null ? null : IssuingRules.find(facts, place);
    ModelRejection.throwIf(
        tickets <= offeredCount || (facts != null && ticket == null),
        Rejection.NOT_BOOKED_BY_ORDER,
        label);
    NaiveObject object = event.objects.get(command.object());
    boolean general =
        object.shares.stream()
            .anyMatch(share -> share.channel.isEmpty() && share.order.equals(order.reference()));
    ModelRejection.throwIf(
        returning && object.isArea() && !general, Rejection.RETURN_NOT_POSSIBLE, label);
    ModelRejection.throwIf(
        returning && order.corrections().count() + history.offeredTickets().size() >= 50,
        Rejection.TOO_MUCH_STATE,
        "corrections of an order");
    ModelRejection.throwIf(
        !returning && history.transfers().size() >= 200,
        Rejection.TOO_MUCH_STATE,
        "transfers of an order");

    shard.beginChange();
    if (returning) {
      releaseRules.release(object, 1, 0, order.reference());
    }
    TicketChange change =
        new TicketChange(
            command.action(),
            event.number,
            command.object(),
            command.ordinal(),
            command.ticketType(),
            command.corrections(),
            shard.wallMillis,
            command.transfer(),
            "");
    List<TicketChange> changes = new ArrayList<>(history.changes());
    changes.removeIf(other ->
        returning
            && other.action() == TicketAction.EXPIRE_RETURN
            && other.isForTicket(event.number, command.object(), command.ordinal()));
    OrderView after = withHistory(order, new TicketHistory(changes).withChange(change));
    if (!returning && facts != null && ticket != null) {
      int ordinal = 65_535 - history.transfers().size();
      after = after.withIssued(IssuingRules.withTransfer(facts, ticket, ordinal));
    }
    shard.replaceOrder(order, after, command.action());
    return returning ? 1 : 0;
  }

  private int withdrawReturn(
      NaiveEvent event, OrderView order, TicketChange offer, TicketAction action) {
    NaiveObject object = event.objects.get(offer.object());
    List<Long> holders =
        new ArrayList<>(event.waitingList.offers().stream().map(WaitingListEntry::token).toList());
    holders.add(event.waitingList.header.holdToken());
    if (shard.featureVersion >= 24) {
      // Among baskets, the lowest token loses the place.
      holders.addFirst(object.token);
      event.areaShares(object.index).stream()
          .filter(share -> share.channel().isEmpty())
          .map(EventView.AreaShareView::token)
          .sorted(Long::compareUnsigned)
          .forEach(holders::addFirst);
    }
    holders.removeIf(
        token -> token == 0 || object.heldBy(token) == 0 || !shard.openOrders(token).isEmpty());
    boolean free = WaitingListOfferRules.freeCapacity(object) > 0;
    ModelRejection.throwIf(
        (!offer.buyerOrder().isEmpty() && action == TicketAction.WITHDRAW_RETURN)
            || (!free && holders.isEmpty()),
        Rejection.RETURN_RESERVED,
        object.definition.label());

    shard.beginChange();
    int objects = 1;
    WaitingListEntry entry = free ? null : event.waitingList.offerOf(holders.getLast());
    if (entry != null) {
      objects += offerRules.releaseOffer(event, entry, Status.WAITING);
    } else if (!free) {
      offerRules.release(object, 1, holders.getLast());
      objects++;
    }
    correctionRules.book(new OrderLine(event.number, object.index, 1, "", 0, 0), order);
    TicketHistory history = order.annotations().tickets().withoutChange(offer);
    if (action == TicketAction.EXPIRE_RETURN) {
      history =
          history.withChange(
              offer.followedBy(action, order.corrections().count(), shard.wallMillis));
    }
    shard.replaceOrder(order, withHistory(order, history), action);
    return objects;
  }

  /** An order whose lines are about to change. */
  OrderView withTicketNumbers(OrderView order) {
    return shard.featureVersion < 24 || IssuingRules.known(order, shard.featureVersion) != null
        ? order
        : withHistory(
            order,
            order
                .annotations()
                .tickets()
                .withNumbering(order.lines(), order.corrections().count()));
  }

  void checkBookable(NaiveObject object, int quantity, ChannelAccess access) {
    int inChannels =
        !object.isArea()
            ? 0
            : AreaRules.usableAllotments(object, access).stream()
                .takeWhile(part -> !part.channel().isEmpty())
                .mapToInt(part -> part.capacity() - object.takenInChannel(part.channel()))
                .sum();
    checkLeavesReturns(
        object, Math.min(quantity - inChannels, WaitingListOfferRules.freeCapacity(object)));
  }

  void checkLeavesReturns(NaiveObject object, int takenCount) {
    ModelRejection.throwIf(
        shard.featureVersion >= 24
            && takenCount > 0
            && offers(object, false).size()
                > Math.max(0, WaitingListOfferRules.freeCapacity(object) - takenCount),
        Rejection.PLACE_OFFERED,
        object.definition.label());
  }

  /** The people whose offered tickets count towards a buyer's limit. */
  int quantityOfferedBy(NaiveEvent event, String buyer) {
    return event.returnOffers().stream()
        .filter(offer ->
            shard.featureVersion >= 24
                && Objects.requireNonNull(order(event, offer.order())).buyer().equals(buyer))
        .map(offer -> event.objects.get(offer.ticket().object()))
        .mapToInt(object -> object.isArea() ? 1 : object.definition.capacity())
        .sum();
  }

  /** The places of an object in the open order that claims an offer. */
  private int quantityInOpenOrder(NaiveObject object, Offer offer) {
    OrderView buyer = order(object.event, offer.ticket().buyerOrder());
    return shard.featureVersion >= 24 && buyer != null && buyer.state() == OrderState.OPEN
        ? buyer.quantityOf(object.event.number, object.index)
        : 0;
  }

  /** Looks at every offered ticket, whether its place has changed or not. */
  void reconcileReturns(NaiveEvent event, List<Change> changes) {
    for (int index :
        event.returnOffers().stream().map(offer -> offer.ticket().object()).distinct().toList()) {
      NaiveObject object = event.objects.get(index);
      List<String> buyers = new ArrayList<>();
      for (Offer offer : offers(object, true)) {
        String buyer = offer.ticket().buyerOrder();
        buyers.add(buyer);
        if (Collections.frequency(buyers, buyer)
            > object.bookedBy(buyer) + quantityInOpenOrder(object, offer)) {
          assignBuyer(event, offer, "");
        }
      }
      for (Change change : changes) {
        if (change instanceof ObjectChanged booking
            && booking.object() == index
            && booking.reason() == Reason.BOOKED) {
          claimOffers(object, booking);
        }
      }
      while (hasMoreOffersThanPlaces(object)) {
        resell(event, offers(object, false).getFirst());
      }
      for (Offer offer : offers(object, true)) {
        OrderView buyer = order(event, offer.ticket().buyerOrder());
        if (buyer == null || hasTickets(buyer)) {
          resell(event, offer);
        }
      }
    }
  }

  private void claimOffers(NaiveObject object, ObjectChanged booking) {
    for (int ticket = 0; ticket < booking.quantity() && hasMoreOffersThanPlaces(object); ticket++) {
      long claimCount =
          offers(object, true).stream()
              .filter(offer -> offer.ticket().buyerOrder().equals(booking.order()))
              .count();
      if (claimCount < object.bookedBy(booking.order())) {
        assignBuyer(object.event, offers(object, false).getFirst(), booking.order());
      }
    }
  }

  private boolean hasMoreOffersThanPlaces(NaiveObject object) {
    int heldCount = object.isArea() ? object.heldInChannel("") : object.token == 0 ? 0 : 1;
    long claimCount =
        offers(object, true).stream()
            .filter(offer -> quantityInOpenOrder(object, offer) > 0)
            .count();
    return offers(object, false).size()
        > (object.definition.isRemoved()
            ? 0
            : Math.max(0, WaitingListOfferRules.freeCapacity(object) + heldCount - claimCount));
  }

  private static List<Offer> offers(NaiveObject object, boolean booked) {
    return object.event.returnOffers().stream()
        .filter(offer ->
            offer.ticket().object() == object.index
                && offer.ticket().buyerOrder().isEmpty() != booked)
        .toList();
  }

  void assignBuyer(NaiveEvent event, Offer offer, String buyer) {
    OrderView seller = Objects.requireNonNull(order(event, offer.order()));
    TicketHistory history =
        seller
            .annotations()
            .tickets()
            .withoutChange(offer.ticket())
            .withChange(offer.ticket().withBuyerOrder(buyer));
    shard.orders.set(shard.orders.indexOf(seller), withHistory(seller, history));
  }

  private void resell(NaiveEvent event, Offer offer) {
    OrderView seller = Objects.requireNonNull(order(event, offer.order()));
    TicketChange resale = offer.ticket().asResold(seller.corrections().count(), shard.wallMillis);
    OrderView after = correctionRules.withoutTicket(resale, seller);
    TicketHistory history =
        after.annotations().tickets().withoutChange(offer.ticket()).withChange(resale);
    if (shard.featureVersion >= 24
        && seller.lines().stream().mapToInt(OrderLine::quantity).sum() == 1) {
      history =
          history.withChange(
              resale.followedBy(
                  TicketAction.END_BY_RESALE, resale.corrections(), shard.wallMillis));
    }
    shard.replaceOrder(seller, withHistory(after, history), TicketAction.RESELL);
  }

  private @Nullable OrderView order(NaiveEvent event, String reference) {
    return shard.orders.stream()
        .filter(order -> order.group().equals(event.group()) && order.reference().equals(reference))
        .findFirst()
        .orElse(null);
  }

  private static OrderView withHistory(OrderView order, TicketHistory history) {
    return OrderAnnotationRules.withAnnotations(order, order.annotations().withTickets(history));
  }
}
