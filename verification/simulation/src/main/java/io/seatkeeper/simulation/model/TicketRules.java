package io.seatkeeper.simulation.model;

import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.OrderCommand.ChangeTicket;
import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.ReturnIndex.Offer;
import io.seatkeeper.core.order.TicketChange;
import io.seatkeeper.core.order.TicketHistory;
import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Change.ObjectChanged;
import io.seatkeeper.core.outcome.Change.Reason;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.waitinglist.WaitingListEntry;
import io.seatkeeper.core.waitinglist.WaitingListEntry.Status;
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
        .flatMap(
            order ->
                order.marks().tickets().offered().stream()
                    .map(ticket -> new Offer(order.reference(), ticket)))
        .filter(offer -> offer.ticket().event() == event)
        .sorted(
            Comparator.comparingInt((Offer offer) -> offer.ticket().object())
                .thenComparing(Offer.oldestFirst()))
        .toList();
  }

  Outcome change(ChangeTicket command) {
    TicketAction action = command.action();
    ModelRejection.when(!action.isCommand(), Rejection.MALFORMED_COMMAND, "action");
    ModelRejection.when(command.ordinal() >>> 16 != 0, Rejection.MALFORMED_COMMAND, "ordinal");
    ModelRejection.when(
        (action == TicketAction.TRANSFER) != (command.transfer() != 0),
        Rejection.MALFORMED_COMMAND,
        "transfer");
    OrderView order = shard.orderToChange(command);
    NaiveEvent event = shard.livingToChange(command.event());
    TicketHistory history = order.marks().tickets();
    if (history.transfers().stream().anyMatch(each -> each.transfer() == command.transfer())) {
      return new Outcome.OrderConfirmed(order.reference(), 0);
    }
    ModelRejection.when(!hasTickets(order), Rejection.ORDER_STEP_NOT_POSSIBLE, order.state());
    ModelRejection.when(
        command.corrections() != order.corrections().count(),
        Rejection.ORDER_CORRECTED,
        order.reference());
    TicketChange offer = history.offerOf(command.event(), command.object(), command.ordinal());
    ModelRejection.when(
        offer != null && action == TicketAction.TRANSFER,
        Rejection.RETURN_PENDING,
        order.reference());
    int objects = 0;
    boolean withdraws =
        action == TicketAction.WITHDRAW_RETURN || action == TicketAction.EXPIRE_RETURN;
    if (withdraws && offer != null) {
      objects = withdraw(event, order, offer, action);
    } else if (!withdraws && offer == null) {
      objects = add(event, order, command);
    }
    return new Outcome.OrderConfirmed(order.reference(), objects);
  }

  private static boolean hasTickets(OrderView order) {
    return order.state() == OrderState.CAPTURED
        || (order.state() == OrderState.CONFIRMED && order.payment().isEmpty());
  }

  private int add(NaiveEvent event, OrderView order, ChangeTicket command) {
    TicketHistory history = order.marks().tickets();
    boolean returning = command.action() == TicketAction.OFFER_RETURN;
    for (TicketChange transfer : history.transfers()) {
      boolean from =
          transfer.corrections() == command.corrections()
              && transfer.isOf(event.number, command.object(), command.ordinal());
      boolean to = returning && history.ordinalAfter(transfer.transfer()) == command.ordinal();
      ModelRejection.when(from || to, Rejection.TICKET_TRANSFERRED, order.reference());
    }
    Object label =
        event.has(command.object())
            ? event.objects.get(command.object()).drawn.label()
            : command.object();
    long tickets =
        order.lines().stream()
            .filter(
                line ->
                    line.event() == event.number
                        && line.object() == command.object()
                        && line.ticketType().equals(command.ticketType()))
            .mapToInt(OrderLine::quantity)
            .sum();
    long offered =
        history.offered().stream()
            .filter(
                each ->
                    each.event() == event.number
                        && each.object() == command.object()
                        && each.ticketType().equals(command.ticketType()))
            .count();
    ModelRejection.when(tickets <= offered, Rejection.NOT_BOOKED_BY_ORDER, label);
    NaiveObject object = event.objects.get(command.object());
    boolean general =
        object.shares.stream()
            .anyMatch(share -> share.channel.isEmpty() && share.order.equals(order.reference()));
    ModelRejection.when(
        returning && object.isArea() && !general, Rejection.RETURN_NOT_POSSIBLE, label);
    ModelRejection.when(
        returning && order.corrections().count() + history.offered().size() >= 50,
        Rejection.TOO_MUCH_STATE,
        "corrections of an order");
    ModelRejection.when(
        !returning && history.transfers().size() >= 200,
        Rejection.TOO_MUCH_STATE,
        "transfers of an order");

    shard.aboutToChange();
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
    List<TicketChange> kept = new ArrayList<>(history.changes());
    kept.removeIf(
        each ->
            returning
                && each.action() == TicketAction.EXPIRE_RETURN
                && each.isOf(event.number, command.object(), command.ordinal()));
    shard.replace(order, with(order, new TicketHistory(kept).with(change)), command.action());
    return returning ? 1 : 0;
  }

  private int withdraw(NaiveEvent event, OrderView order, TicketChange offer, TicketAction action) {
    NaiveObject object = event.objects.get(offer.object());
    List<Long> holders =
        new ArrayList<>(event.waitingList.offers().stream().map(WaitingListEntry::token).toList());
    holders.add(event.waitingList.header.holdToken());
    if (shard.behaviourVersion >= 24) {
      holders.addFirst(object.token);
      event.areaShares(object.index).stream()
          .filter(share -> share.channel().isEmpty())
          .forEach(share -> holders.addFirst(share.token()));
    }
    holders.removeIf(
        token -> token == 0 || object.heldBy(token) == 0 || !shard.openOrders(token).isEmpty());
    boolean free = WaitingListOfferRules.room(object) > 0;
    ModelRejection.when(
        (!offer.buyerOrder().isEmpty() && action == TicketAction.WITHDRAW_RETURN)
            || (!free && holders.isEmpty()),
        Rejection.RETURN_RESERVED,
        object.drawn.label());

    shard.aboutToChange();
    int objects = 1;
    WaitingListEntry entry = free ? null : event.waitingList.offerOf(holders.getLast());
    if (entry != null) {
      objects += offerRules.end(event, entry, Status.WAITING);
    } else if (!free) {
      offerRules.release(object, 1, holders.getLast());
      objects++;
    }
    correctionRules.book(new OrderLine(event.number, object.index, 1, "", 0, 0), order);
    TicketHistory history = order.marks().tickets().without(offer);
    if (action == TicketAction.EXPIRE_RETURN) {
      history = history.with(offer.then(action, order.corrections().count(), shard.wallMillis));
    }
    shard.replace(order, with(order, history), action);
    return objects;
  }

  /** An order whose lines are about to change. */
  OrderView numbered(OrderView order) {
    return shard.behaviourVersion < 24
        ? order
        : with(
            order, order.marks().tickets().numbering(order.lines(), order.corrections().count()));
  }

  void checkBookable(NaiveObject object, int quantity, ChannelAccess access) {
    int inChannels =
        !object.isArea()
            ? 0
            : AreaRules.usable(object, access).stream()
                .takeWhile(part -> !part.channel().isEmpty())
                .mapToInt(part -> part.capacity() - object.taken(part.channel()))
                .sum();
    checkLeavesReturns(object, Math.min(quantity - inChannels, WaitingListOfferRules.room(object)));
  }

  void checkLeavesReturns(NaiveObject object, int taken) {
    ModelRejection.when(
        shard.behaviourVersion >= 24
            && taken > 0
            && offers(object, false).size()
                > Math.max(0, WaitingListOfferRules.room(object) - taken),
        Rejection.PLACE_OFFERED,
        object.drawn.label());
  }

  /** The people whose offered tickets count towards a buyer's limit. */
  int offeredBy(NaiveEvent event, String buyer) {
    return event.returns().stream()
        .filter(
            offer ->
                shard.behaviourVersion >= 24
                    && Objects.requireNonNull(order(event, offer.order())).buyer().equals(buyer))
        .map(offer -> event.objects.get(offer.ticket().object()))
        .mapToInt(object -> object.isArea() ? 1 : object.drawn.capacity())
        .sum();
  }

  /** The places of an object in the open order that claims an offer. */
  private int inOpenOrder(NaiveObject object, Offer offer) {
    OrderView buyer = order(object.event, offer.ticket().buyerOrder());
    return shard.behaviourVersion >= 24 && buyer != null && buyer.state() == OrderState.OPEN
        ? buyer.quantityOf(object.event.number, object.index)
        : 0;
  }

  /** Looks at every offered ticket, whether its place has changed or not. */
  void followUp(NaiveEvent event, List<Change> changes) {
    for (int index :
        event.returns().stream().map(offer -> offer.ticket().object()).distinct().toList()) {
      NaiveObject object = event.objects.get(index);
      List<String> buyers = new ArrayList<>();
      for (Offer offer : offers(object, true)) {
        String buyer = offer.ticket().buyerOrder();
        buyers.add(buyer);
        if (Collections.frequency(buyers, buyer)
            > object.bookedBy(buyer) + inOpenOrder(object, offer)) {
          assign(event, offer, "");
        }
      }
      for (Change change : changes) {
        if (change instanceof ObjectChanged booked
            && booked.object() == index
            && booked.reason() == Reason.BOOKED) {
          claim(object, booked);
        }
      }
      while (lacksPlace(object)) {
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

  private void claim(NaiveObject object, ObjectChanged booked) {
    for (int ticket = 0; ticket < booked.quantity() && lacksPlace(object); ticket++) {
      long claimed =
          offers(object, true).stream()
              .filter(offer -> offer.ticket().buyerOrder().equals(booked.order()))
              .count();
      if (claimed < object.bookedBy(booked.order())) {
        assign(object.event, offers(object, false).getFirst(), booked.order());
      }
    }
  }

  private boolean lacksPlace(NaiveObject object) {
    int held = object.isArea() ? object.heldIn("") : object.token == 0 ? 0 : 1;
    long claimed =
        offers(object, true).stream().filter(offer -> inOpenOrder(object, offer) > 0).count();
    return offers(object, false).size()
        > (object.drawn.isGone()
            ? 0
            : Math.max(0, WaitingListOfferRules.room(object) + held - claimed));
  }

  private static List<Offer> offers(NaiveObject object, boolean booked) {
    return object.event.returns().stream()
        .filter(
            offer ->
                offer.ticket().object() == object.index
                    && offer.ticket().buyerOrder().isEmpty() != booked)
        .toList();
  }

  void assign(NaiveEvent event, Offer offer, String buyer) {
    OrderView seller = Objects.requireNonNull(order(event, offer.order()));
    TicketHistory history =
        seller.marks().tickets().without(offer.ticket()).with(offer.ticket().bookedBy(buyer));
    shard.orders.set(shard.orders.indexOf(seller), with(seller, history));
  }

  private void resell(NaiveEvent event, Offer offer) {
    OrderView seller = Objects.requireNonNull(order(event, offer.order()));
    TicketChange resold = offer.ticket().resold(seller.corrections().count(), shard.wallMillis);
    OrderView after = correctionRules.without(resold, seller);
    TicketHistory history = after.marks().tickets().without(offer.ticket()).with(resold);
    if (shard.behaviourVersion >= 24
        && seller.lines().stream().mapToInt(OrderLine::quantity).sum() == 1) {
      history =
          history.with(
              resold.then(TicketAction.END_BY_RESALE, resold.corrections(), shard.wallMillis));
    }
    shard.replace(seller, with(after, history), TicketAction.RESELL);
  }

  private @Nullable OrderView order(NaiveEvent event, String reference) {
    return shard.orders.stream()
        .filter(order -> order.group().equals(event.group()) && order.reference().equals(reference))
        .findFirst()
        .orElse(null);
  }

  private static OrderView with(OrderView order, TicketHistory history) {
    return OrderAnnotationRules.marked(order, order.marks().with(history));
  }
}
