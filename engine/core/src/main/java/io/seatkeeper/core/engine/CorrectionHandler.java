package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.OrderCommand.CorrectOrder;
import io.seatkeeper.core.command.OrderCommand.NewPlace;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.issuing.OrderIssuer;
import io.seatkeeper.core.issuing.ReturnSelection;
import io.seatkeeper.core.issuing.TicketExchange;
import io.seatkeeper.core.ledger.OrderAccounting;
import io.seatkeeper.core.ledger.PaymentRecords;
import io.seatkeeper.core.ledger.RetainedFees;
import io.seatkeeper.core.order.IssuedFacts;
import io.seatkeeper.core.order.IssuedTicket;
import io.seatkeeper.core.order.IssuedTicket.State;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.Statement;
import io.seatkeeper.core.order.TicketChange;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.OrderCorrected;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventState;
import io.seatkeeper.core.state.InvariantBrokenException;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardState;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Changes part of an order that has its tickets. Acts for the organiser, so buyers' limits do not
 * apply. An order that returns its last ticket ends.
 */
final class CorrectionHandler {
  private final ShardState state;
  private final SelectionCheck selectionCheck;
  private final SaleGate saleGate;
  private final OrderTransitions transitions;

  CorrectionHandler(
      ShardState state,
      SelectionCheck selectionCheck,
      SaleGate saleGate,
      OrderTransitions transitions) {
    this.state = state;
    this.selectionCheck = selectionCheck;
    this.saleGate = saleGate;
    this.transitions = transitions;
  }

  static @Nullable Rejected checkShape(CorrectOrder command) {
    if (isInvalidAmount(command.kept())) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "kept");
    }
    if (isInvalidAmount(command.allowance())) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "allowance");
    }
    int places = command.returned().size() + command.taken().size();
    if (places == 0 && command.allowance() == 0) {
      return new Rejected(Rejection.NOTHING_SELECTED, "");
    }
    if (places > Limits.OBJECTS_PER_COMMAND) {
      return tooManyObjects();
    }
    if (command.tickets().size() > Limits.ISSUED_PLACES) {
      return new Rejected(Rejection.TOO_MANY_OBJECTS, Integer.toString(Limits.ISSUED_PLACES));
    }
    for (OrderItem item : command.returned()) {
      if (item.quantity() < 1) {
        return new Rejected(Rejection.QUANTITY_INVALID, Integer.toString(item.object()));
      }
    }
    for (NewPlace place : command.taken()) {
      if (place.item().quantity() < 1) {
        return new Rejected(Rejection.QUANTITY_INVALID, Integer.toString(place.item().object()));
      }
      if (place.price() != NewPlace.CURRENT && isInvalidAmount(place.price())) {
        return new Rejected(Rejection.MALFORMED_COMMAND, "price");
      }
    }
    return null;
  }

  @Nullable Rejected check(CorrectOrder command, OrderView order) {
    Rejected rejection = checkCorrectable(command, order);
    if (rejection == null && touchesOfferedTickets(command, order)) {
      rejection = new Rejected(Rejection.RETURN_PENDING, order.reference());
    }
    for (OrderItem item : command.returned()) {
      rejection = rejection == null ? selectionCheck.checkEvent(item.event(), null) : rejection;
    }
    for (int i = 0; rejection == null && i < command.taken().size(); i++) {
      rejection = checkNewPlace(command, i, order);
    }
    return rejection == null ? new Correction(command, order).check() : rejection;
  }

  Outcome apply(CorrectOrder command, OrderView order) {
    Correction correction = new Correction(command, order);
    Rejected rejection = correction.check();
    if (rejection != null) {
      throw new IllegalStateException("the correction was checked");
    }
    OrderView correctedOrder =
        PaymentRecords.countDeposits(correction.withTickets(State.CANCELLED));
    transitions.correct(order, correction.returnedLines(), correction.addedLines(), correctedOrder);
    return new OrderCorrected(
        order.reference(),
        correctedOrder.state(),
        correctedOrder.total(),
        correctedOrder.refundDue(),
        correctedOrder.owed(),
        correction.returnedLines().size() + correction.addedLines().size());
  }

  /**
   * The order after one of its offered tickets was resold. Its refund is what the order still has.
   */
  OrderView withoutResoldTicket(TicketChange ticket, OrderView order) {
    OrderView correctedOrder = withoutResoldTicket(ticket, 0, order);
    // Before feature version 34, goodwill that exceeded the rest counted as a retained fee.
    long overdrawn = -correctedOrder.amountIn(ticket.event());
    return overdrawn > 0 ? withoutResoldTicket(ticket, overdrawn, order) : correctedOrder;
  }

  private OrderView withoutResoldTicket(TicketChange offer, long keptAmount, OrderView order) {
    OrderItem item = new OrderItem(offer.event(), offer.object(), 1, offer.ticketType());
    IssuedFacts facts = ticketsToKeep(order);
    List<Integer> numbers =
        facts == null
            ? List.of()
            : facts.tickets().stream()
                .filter(ticket -> ticket.place().equals(offer.place()))
                .map(IssuedTicket::number)
                .toList();
    Correction correction =
        new Correction(
            new CorrectOrder(
                offer.event(),
                order.reference(),
                0,
                List.of(item),
                List.of(),
                keptAmount,
                0,
                numbers),
            order);
    correction.resale = true;
    if (!correction.returnItem(item)) {
      throw new InvariantBrokenException("offered tickets are in their orders");
    }
    return correction.withTickets(State.RESOLD);
  }

  /** Null if the order has issued no tickets yet, or leaves them to its conversion. */
  private @Nullable IssuedFacts ticketsToKeep(OrderView order) {
    return order.hasTickets() ? OrderIssuer.factsToKeep(order, state.featureVersion()) : null;
  }

  private static boolean touchesOfferedTickets(CorrectOrder command, OrderView order) {
    return order.annotations().tickets().offeredTickets().stream()
        .anyMatch(ticket ->
            Stream.concat(command.returned().stream(), command.taken().stream().map(NewPlace::item))
                .anyMatch(item -> item.event() == ticket.event()));
  }

  private @Nullable Rejected checkCorrectable(CorrectOrder command, OrderView order) {
    OrderState orderState = order.state();
    if (orderState == OrderState.OPEN) {
      return new Rejected(Rejection.ORDER_NOT_CONFIRMED, order.reference());
    }
    if (!orderState.isBooked()) {
      return new Rejected(Rejection.ORDER_ENDED, orderState.name());
    }
    if ((order.awaitsPayment() && !isAllowedUnpaid(command, order))
        || (!command.tickets().isEmpty() && ticketsToKeep(order) == null)) {
      return new Rejected(Rejection.ORDER_STEP_NOT_POSSIBLE, orderState.name());
    }
    if (command.corrections() != order.corrections().count()) {
      return new Rejected(Rejection.ORDER_CORRECTED, order.reference());
    }
    return order.corrections().count() >= Limits.LEDGER_ENTRIES
        ? new Rejected(Rejection.TOO_MUCH_STATE, "corrections of an order")
        : null;
  }

  /** No receipt has charged anything yet, so nothing can be kept or given as goodwill. */
  private boolean isAllowedUnpaid(CorrectOrder command, OrderView order) {
    return VersionedFeature.UNPAID_CORRECTIONS.isEnabledAt(state.featureVersion())
        && command.kept() == 0
        && command.allowance() == 0
        && order.ledger().duplicatePayments().isEmpty();
  }

  private @Nullable Rejected checkNewPlace(CorrectOrder command, int at, OrderView order) {
    OrderItem item = command.taken().get(at).item();
    Rejected rejection = selectionCheck.checkEvent(item.event(), null);
    if (rejection != null) {
      return rejection;
    }
    EventState event = selectionCheck.checkedEvent(item.event());
    boolean near =
        event.group().equals(order.group()) && event.origin().workspace().equals(order.workspace());
    if (!near) {
      return new Rejected(Rejection.EVENTS_IN_DIFFERENT_GROUPS, event.key());
    }
    rejection = saleGate.checkOnSale(event, Caller.ORGANISER);
    if (rejection == null) {
      rejection = selectionCheck.checkObject(event, item.object(), item.quantity());
    }
    if (rejection != null) {
      return rejection;
    }
    for (NewPlace earlierPlace : command.taken().subList(0, at)) {
      if (isSamePlace(earlierPlace.item(), item)) {
        return new Rejected(Rejection.OBJECT_REPEATED, SelectionCheck.label(event, item.object()));
      }
    }
    if (!order.hasEvent(event.number()) && event.hasBookedUnder(order.reference())) {
      return new Rejected(Rejection.ORDER_EXISTS, order.reference());
    }
    int extraQuantity = item.quantity();
    for (OrderItem returnedItem : command.returned()) {
      extraQuantity -= isSamePlace(returnedItem, item) ? returnedItem.quantity() : 0;
    }
    return extraQuantity > 0
        ? selectionCheck.checkBookable(event, item.object(), extraQuantity, PurchaseScope.EVERY)
        : null;
  }

  private static boolean isSamePlace(OrderItem first, OrderItem other) {
    return first.event() == other.event() && first.object() == other.object();
  }

  private static boolean isInvalidAmount(long amount) {
    return amount < 0 || amount > Limits.AMOUNT;
  }

  private static Rejected tooManyObjects() {
    return new Rejected(Rejection.TOO_MANY_OBJECTS, Integer.toString(Limits.OBJECTS_PER_COMMAND));
  }

  private final class Correction {
    private final CorrectOrder command;
    private final OrderView order;
    private final @Nullable IssuedFacts facts;
    private final @Nullable ReturnSelection selection;
    private List<OrderLine> left;
    private boolean resale;
    private final List<OrderLine> returned = new ArrayList<>();
    private final List<OrderLine> taken = new ArrayList<>();

    Correction(CorrectOrder command, OrderView order) {
      this.command = command;
      this.order = order;
      this.facts = ticketsToKeep(order);
      this.selection = facts == null ? null : new ReturnSelection(order, facts, command.tickets());
      this.left = new ArrayList<>(order.lines());
    }

    List<OrderLine> returnedLines() {
      return returned;
    }

    List<OrderLine> addedLines() {
      return taken;
    }

    @Nullable Rejected check() {
      for (OrderItem item : command.returned()) {
        if (!returnItem(item)) {
          String label = selectionCheck.label(item.event(), item.object());
          return new Rejected(Rejection.NOT_BOOKED_BY_ORDER, label);
        }
      }
      OptionalInt missed = selection == null ? OptionalInt.empty() : selection.missedNumber();
      if (missed.isPresent()) {
        return new Rejected(
            Rejection.NOT_BOOKED_BY_ORDER, order.reference() + "-" + missed.getAsInt());
      }
      AddedSeatPricer pricer = new AddedSeatPricer(state, selectionCheck, order, returned);
      Rejected rejection = pricer.price(command.taken());
      if (rejection != null) {
        return rejection;
      }
      taken.addAll(pricer.lines());
      if (left.size() + taken.size() > Limits.OBJECTS_PER_COMMAND) {
        return tooManyObjects();
      }
      if (facts != null && !taken.isEmpty() && placesEverAdded(facts) > Limits.ISSUED_PLACES) {
        return new Rejected(Rejection.TOO_MUCH_STATE, "tickets of an order");
      }
      rejection = pricer.checkTiers();
      return rejection == null ? checkAmounts() : rejection;
    }

    private long placesEverAdded(IssuedFacts before) {
      return Stream.concat(
              before.statements().stream().flatMap(statement -> statement.added().stream()),
              taken.stream())
          .mapToLong(OrderLine::quantity)
          .sum();
    }

    private boolean returnItem(OrderItem item) {
      if (selection == null) {
        return returnFromFirstLines(item);
      }
      List<OrderLine> lines = selection.take(item);
      returned.addAll(lines);
      left = selection.remainingLines();
      return !lines.isEmpty();
    }

    private boolean returnFromFirstLines(OrderItem item) {
      int shortfall = item.quantity();
      for (int i = 0; i < left.size() && shortfall > 0; i++) {
        OrderLine line = left.get(i);
        if (line.matches(item)) {
          int quantity = Math.min(shortfall, line.quantity());
          returned.add(line.withQuantity(quantity));
          shortfall -= quantity;
          if (quantity == line.quantity()) {
            left.remove(i--);
          } else {
            left.set(i, line.withQuantity(line.quantity() - quantity));
          }
        }
      }
      return shortfall == 0;
    }

    private @Nullable Rejected checkAmounts() {
      long value = returned.stream().mapToLong(OrderLine::amount).sum();
      if (command.kept() > value || (leavesNoTickets() && command.allowance() > 0)) {
        return new Rejected(Rejection.CORRECTION_TOO_LARGE, order.reference());
      }
      OrderView correctedOrder = correctedOrder(0);
      for (int event : correctedOrder.events()) {
        if (correctedOrder.amountIn(event) < 0) {
          return new Rejected(Rejection.CORRECTION_TOO_LARGE, order.reference());
        }
      }
      return order.isFree() && correctedOrder.total() > 0
          ? new Rejected(Rejection.ORDER_WAS_FREE, order.reference())
          : null;
    }

    private boolean leavesNoTickets() {
      return left.isEmpty() && taken.isEmpty();
    }

    /**
     * The corrected order with its tickets and receipts.
     *
     * @param ending the state of the returned tickets that get no other place
     */
    OrderView withTickets(State ending) {
      OrderView after =
          RetainedFees.add(
              order, correctedOrder(state.wallMillis()), command.kept(), transitions.stamp());
      if (facts == null || selection == null) {
        return after;
      }
      List<IssuedTicket> tickets = selection.returnedTickets();
      if (leavesNoTickets()) {
        // The order's end cancels its tickets, and a resale returns only one.
        return after.withIssued(
            facts.withTicket(tickets.getFirst().place(), ticket -> ticket.withState(ending)));
      }
      Statement statement =
          Statement.of(state.wallMillis(), returned, taken, after.total() - order.total());
      TicketExchange exchange =
          new TicketExchange(
              facts,
              order.annotations().tickets(),
              line -> selectionCheck.checkedEvent(line.event()).objects().isArea(line.object()));
      return after.withIssued(exchange.apply(statement, tickets, ending));
    }

    private OrderView correctedOrder(long wallMillis) {
      if (leavesNoTickets()) {
        return OrderAccounting.returnAll(order, command.kept(), wallMillis);
      }
      List<OrderLine> lines = new ArrayList<>(left);
      lines.addAll(taken);
      OrderView correctedOrder =
          withGoodwill(
              OrderAccounting.applyCorrection(
                  order,
                  lines,
                  OrderAccounting.correctionsSoFar(order)
                      .withCorrection(atPaidPrices(returned), command.kept()),
                  wallMillis));
      // Only the conversion needs the earlier lines, to number the tickets.
      if (VersionedFeature.TICKET_HOLDERS.isEnabledAt(state.featureVersion())
          && OrderIssuer.factsToKeep(order, state.featureVersion()) == null) {
        correctedOrder =
            correctedOrder.withAnnotations(
                order
                    .annotations()
                    .withTickets(
                        order
                            .annotations()
                            .tickets()
                            .withNumbering(order.lines(), order.corrections().count())));
      }
      if (order.awaitsPayment()) {
        correctedOrder = OrderAccounting.withCharge(correctedOrder, correctedOrder.total());
      }
      boolean follows = VersionedFeature.CAPTURING.isEnabledAt(state.featureVersion());
      return follows && order.discount() > 0
          ? correctedOrder.withDiscount(remainingDiscount())
          : correctedOrder;
    }

    /** Sets earlier goodwill against the dates that are returned, and adds the command's own. */
    private OrderView withGoodwill(OrderView corrected) {
      boolean moves = VersionedFeature.MOVED_GOODWILL.isEnabledAt(state.featureVersion());
      OrderView next = corrected;
      if (transitions.stamp() != null && taken.isEmpty() && (moves || command.allowance() == 0)) {
        next =
            OrderAccounting.offsetGoodwill(
                next, event -> resale || left.stream().noneMatch(line -> line.event() == event));
      }
      next = OrderAccounting.addGoodwill(next, command.event(), command.allowance());
      return moves ? OrderAccounting.moveGoodwill(next) : next;
    }

    /** Lines with what was paid for them: no later refund is attributed to unpaid ones. */
    private List<OrderLine> atPaidPrices(List<OrderLine> lines) {
      return order.awaitsPayment() ? lines.stream().map(OrderLine::withoutPrice).toList() : lines;
    }

    /** The promo code's remaining discount, which carries over to exchanged places. */
    private long remainingDiscount() {
      long lostDiscount = discountOf(returned) - discountOf(taken);
      return Math.max(0, order.discount() - Math.max(0, lostDiscount));
    }

    private long discountOf(List<OrderLine> lines) {
      return lines.stream()
          .mapToLong(
              line -> AddedSeatPricer.discountOf(line, selectionCheck.checkedEvent(line.event())))
          .sum();
    }
  }
}
