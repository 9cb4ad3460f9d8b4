package io.seatkeeper.simulation.model;

import static io.seatkeeper.simulation.model.NaiveObject.BOOKED;

import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command.BookObjects;
import io.seatkeeper.core.command.OrderCommand.ConfirmExpiredOrder;
import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.simulation.model.SelectionRules.Pick;
import io.seatkeeper.simulation.rule.ModelRejection;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Model rules for booking objects that are available or held by a token. */
final class BookingRules {
  private final NaiveShard shard;
  private final SaleRules saleRules;
  private final SelectionRules selectionRules;

  BookingRules(NaiveShard shard, SaleRules saleRules) {
    this.shard = shard;
    this.saleRules = saleRules;
    this.selectionRules = new SelectionRules(shard);
  }

  Outcome book(BookObjects command) {
    String order = command.order();
    selectionRules.checkShape(command.selections());
    ModelRejection.throwIf(
        order.isEmpty() || order.length() > 64, Rejection.MALFORMED_COMMAND, "order");
    List<Pick> picks = selectionRules.resolveSelections(command.selections(), null);
    if (picks.stream().allMatch(pick -> hasBooked(order, pick))) {
      return new Outcome.ObjectsBooked(order, 0);
    }
    List<NaiveEvent> events = selectionRules.eventsOf(command.selections());
    ModelRejection.throwIf(shard.hasOrder(events.getFirst(), order), Rejection.ORDER_EXISTS, order);
    if (command.token() == 0 || command.access().caller() instanceof Caller.Buyer) {
      events.forEach(event -> saleRules.checkOpen(event, command.access().caller()));
    }
    NaiveToken token = command.token() == 0 ? null : shard.knownToken(command.token());
    ModelRejection.throwIf(
        command.token() != 0 && (token == null || token.ended), Rejection.TOKEN_EXPIRED, "");
    if (command.token() == 0) {
      events.forEach(event -> saleRules.checkAdmitted(event, command.access().caller(), 0));
    }
    for (Pick pick : picks) {
      checkBookable(command, pick);
    }
    if (command.token() == 0) {
      SelectionRules.checkPurchaseLimit(
          command.buyer(), selectionRules.eventsOf(command.selections()), picks);
    }

    shard.beginChange();
    for (Pick pick : picks) {
      applyBooking(command, token, pick);
    }
    return new Outcome.ObjectsBooked(order, picks.size());
  }

  Outcome confirmExpired(ConfirmExpiredOrder command) {
    ModelRejection.throwIf(command.codeLimit() < 0, Rejection.MALFORMED_COMMAND, "codeLimit");
    OrderView order = shard.requireOrder(command);
    String payment = order.annotations().attempt().payment();
    ModelRejection.throwIf(payment.isEmpty(), Rejection.PAYMENT_NEEDED, order.reference());
    if (order.state().isBooked() && order.payment().equals(payment)) {
      return new Outcome.OrderConfirmed(order.reference(), 0);
    }
    ModelRejection.throwIf(
        order.state() != OrderState.EXPIRED, Rejection.ORDER_STEP_NOT_POSSIBLE, order.state());
    List<Pick> picks = requireLatePlaces(order);
    new OrderAnnotationRules(shard)
        .checkPromoCodeLimit(order.annotations().codeEvent(), order.code(), command.codeLimit());
    new TierRules(shard).checkCorrection(order, List.of(), order.lines());

    shard.beginChange();
    picks.forEach(pick -> applyBooking(lateBooking(order, pick.event()), null, pick));
    shard.replaceOrder(
        order,
        order.withPayment(OrderState.CONFIRMED, shard.wallMillis, payment, ""),
        TicketAction.NONE);
    return new Outcome.OrderConfirmed(order.reference(), picks.size());
  }

  private List<Pick> requireLatePlaces(OrderView order) {
    List<NaiveEvent> events = new ArrayList<>();
    for (int number : order.events()) {
      NaiveEvent event = selectionRules.event(number);
      ModelRejection.throwIf(
          event.objects.stream().anyMatch(object -> object.bookedBy(order.reference()) > 0),
          Rejection.ORDER_EXISTS,
          order.reference());
      saleRules.requireLateAccess(event);
      events.add(event);
    }
    List<Pick> picks = new ArrayList<>();
    for (OrderLine line : order.lines()) {
      NaiveEvent event = selectionRules.event(line.event());
      checkBookable(
          lateBooking(order, event),
          new Pick(event, line.object(), order.quantityOf(line.event(), line.object())));
      picks.add(new Pick(event, line.object(), line.quantity()));
    }
    SelectionRules.checkPurchaseLimit(order.buyer(), events, picks);
    return picks;
  }

  private BookObjects lateBooking(OrderView order, NaiveEvent event) {
    return new BookObjects(
        0, order.reference(), order.buyer(), List.of(), saleRules.requireLateAccess(event));
  }

  private static boolean hasBooked(String order, Pick pick) {
    if (!pick.event().hasObject(pick.index())) {
      return false;
    }
    NaiveObject object = pick.event().objects.get(pick.index());
    return object.bookedBy(order) >= (object.isArea() ? pick.quantity() : 1);
  }

  private void checkBookable(BookObjects command, Pick pick) {
    NaiveObject object = pick.object();
    String label = object.definition.label();
    boolean byToken = command.token() != 0;
    SelectionRules.checkOnSale(object, byToken ? ChannelAccess.EVERY : command.access());
    if (byToken) {
      ModelRejection.throwIf(
          object.heldBy(command.token()) < pick.quantity(), Rejection.NOT_HELD_BY_TOKEN, label);
      shard.tokenRules.checkNotInOpenOrders(object, pick.quantity(), command.token());
    } else {
      boolean sold = object.isArea() && hasBooked(command.order(), pick);
      ModelRejection.throwIf(sold, Rejection.OBJECT_NOT_FREE, label);
      SelectionRules.checkFree(object, pick.quantity(), command.access());
      shard.ticketRules.checkBookable(object, pick.quantity(), command.access());
    }
  }

  void applyBooking(BookObjects command, @Nullable NaiveToken token, Pick pick) {
    NaiveObject object = pick.object();
    String buyer = token == null ? command.buyer() : token.buyer;
    String previous = object.status;
    if (object.isArea()) {
      if (token == null) {
        AreaRules.takePlaces(object, command.access(), pick.quantity(), 0, command.order(), buyer);
      } else {
        AreaRules.bookHeld(object, token.token, command.order(), buyer, pick.quantity());
      }
    } else {
      object.status = BOOKED;
      object.token = 0;
      object.order = command.order();
      object.buyer = buyer;
    }
    if (token != null) {
      token.pruneHolds();
    }
    long holder = token == null ? 0 : token.token;
    shard.recordChange(
        object, Change.Reason.BOOKED, previous, pick.quantity(), holder, command.order());
  }
}
