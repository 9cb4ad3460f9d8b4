package io.seatkeeper.simulation.model;

import static io.seatkeeper.simulation.model.NaiveObject.BOOKED;

import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.OrderCommand.CorrectOrder;
import io.seatkeeper.core.command.OrderCommand.NewPlace;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Prices.TicketType;
import io.seatkeeper.core.order.IssuedFacts;
import io.seatkeeper.core.order.IssuedTicket;
import io.seatkeeper.core.order.IssuedTicket.State;
import io.seatkeeper.core.order.Movement;
import io.seatkeeper.core.order.OrderCorrectionHistory;
import io.seatkeeper.core.order.OrderCorrectionHistory.Adjustment;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.Stamp;
import io.seatkeeper.core.order.TicketChange;
import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.simulation.issuing.IssuingRules;
import io.seatkeeper.simulation.issuing.NaiveReturn;
import io.seatkeeper.simulation.model.SelectionRules.Pick;
import io.seatkeeper.simulation.money.BalanceRules;
import io.seatkeeper.simulation.money.CorrectedCopies;
import io.seatkeeper.simulation.resale.ExchangeRules;
import io.seatkeeper.simulation.rule.ModelRejection;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Model rules for correcting paid orders: partial returns, exchanges and price reductions. */
final class CorrectionRules {
  private static final long MAX_MONEY = 1_000_000_000_000L;

  private final NaiveShard shard;
  private final SaleRules saleRules;
  private final SelectionRules selectionRules;
  private final OpenOrderRules openRules;

  CorrectionRules(NaiveShard shard, SaleRules saleRules, OpenOrderRules openRules) {
    this.shard = shard;
    this.saleRules = saleRules;
    this.selectionRules = new SelectionRules(shard);
    this.openRules = openRules;
  }

  static void checkShape(CorrectOrder command) {
    checkAmount(command.kept(), "kept");
    checkAmount(command.allowance(), "allowance");
    int places = command.returned().size() + command.taken().size();
    ModelRejection.throwIf(places == 0 && command.allowance() == 0, Rejection.NOTHING_SELECTED, "");
    ModelRejection.throwIf(places > 100, Rejection.TOO_MANY_OBJECTS, 100);
    ModelRejection.throwIf(command.tickets().size() > 20_000, Rejection.TOO_MANY_OBJECTS, 20_000);
    for (OrderItem item : command.returned()) {
      ModelRejection.throwIf(item.quantity() < 1, Rejection.QUANTITY_INVALID, item.object());
    }
    for (NewPlace place : command.taken()) {
      ModelRejection.throwIf(
          place.item().quantity() < 1, Rejection.QUANTITY_INVALID, place.item().object());
      if (place.price() != -1) {
        checkAmount(place.price(), "price");
      }
    }
  }

  private static void checkAmount(long amount, String subject) {
    ModelRejection.throwIf(amount < 0 || amount > MAX_MONEY, Rejection.MALFORMED_COMMAND, subject);
  }

  /** The corrected order, and the places that it returns and takes. */
  record Correction(OrderView order, List<OrderLine> returned, List<OrderLine> taken) {}

  Correction correct(CorrectOrder command, OrderView order) {
    checkCorrectable(command, order);
    for (TicketChange ticket : order.annotations().tickets().offeredTickets()) {
      boolean touched =
          command.returned().stream().anyMatch(item -> item.event() == ticket.event())
              || command.taken().stream().anyMatch(place -> place.item().event() == ticket.event());
      ModelRejection.throwIf(touched, Rejection.RETURN_PENDING, order.reference());
    }
    command.returned().forEach(item -> selectionRules.event(item.event()));
    for (int i = 0; i < command.taken().size(); i++) {
      checkPlace(command, i, order);
    }
    NaiveReturn returns = new NaiveReturn(order, shard.featureVersion, command.tickets());
    command.returned().forEach(item -> returnTickets(item, returns));
    returns.checkNamed();
    List<OrderLine> left = new ArrayList<>(returns.remainingLines());
    List<OrderLine> returnedLines = returns.returnedLines();
    List<OrderLine> freedLines =
        new TierRules(shard).freedLines(order, returnedLines, command.taken());
    List<OrderLine> takenLines =
        new ExchangeRules(
                shard,
                order.currency(),
                (place, before) ->
                    priceNewPlace(
                        new TierRules(shard).withCurrentTier(place, order, freedLines, before),
                        order))
            .priceNewPlaces(command.taken(), returnedLines);
    ModelRejection.throwIf(left.size() + takenLines.size() > 100, Rejection.TOO_MANY_OBJECTS, 100);
    returns.checkLimit(takenLines);

    long value = 0;
    for (OrderLine line : returnedLines) {
      value += cost(line);
    }
    String reference = order.reference();
    new TierRules(shard).checkCorrection(order, freedLines, takenLines);
    boolean last = left.isEmpty() && takenLines.isEmpty();
    ModelRejection.throwIf(
        command.kept() > value || (last && command.allowance() > 0),
        Rejection.CORRECTION_TOO_LARGE,
        reference);
    left.addAll(takenLines);
    OrderView correctedOrder =
        last
            ? fullyReturnedOrder(command, order)
            : correctedOrder(command, order, left, returnedLines, takenLines);
    for (int event : correctedOrder.events()) {
      ModelRejection.throwIf(
          CorrectedCopies.costInEvent(correctedOrder, event) < 0,
          Rejection.CORRECTION_TOO_LARGE,
          reference);
    }
    ModelRejection.throwIf(
        order.payment().isEmpty() && correctedOrder.total() > 0,
        Rejection.ORDER_WAS_FREE,
        reference);
    return new Correction(
        returns.applyTo(
            withRetainedFee(order, correctedOrder, command),
            takenLines,
            this::isArea,
            State.CANCELLED),
        returnedLines,
        takenLines);
  }

  private OrderView withRetainedFee(OrderView before, OrderView order, CorrectOrder command) {
    Stamp stamp = shard.stamp();
    long goodwill = order.corrections().goodwillTotal() - before.corrections().goodwillTotal();
    if (stamp == null || (command.kept() == 0 && goodwill >= 0)) {
      return order;
    }
    Movement fee =
        Movement.retainedFee(command.kept(), stamp)
            .withWaiver(new Movement.Waiver(Math.min(0, goodwill), 0));
    return order.withLedger(order.ledger().with(fee), shard.wallMillis);
  }

  private boolean isArea(OrderLine line) {
    return selectionRules.event(line.event()).objects.get(line.object()).isArea();
  }

  /** An order without a resold ticket. */
  OrderView withoutTicket(TicketChange ticket, OrderView order) {
    IssuedFacts facts = IssuingRules.known(order, shard.featureVersion);
    IssuedTicket resold = facts == null ? null : IssuingRules.find(facts, ticket.place());
    NaiveReturn resale =
        new NaiveReturn(
            order, shard.featureVersion, resold == null ? List.of() : List.of(resold.number()));
    returnTickets(new OrderItem(ticket.event(), ticket.object(), 1, ticket.ticketType()), resale);
    List<OrderLine> left = resale.remainingLines();
    List<OrderLine> returns = resale.returnedLines();
    long keptAmount =
        left.isEmpty() || shard.featureVersion >= 34
            ? 0
            : Math.max(0, cost(returns.getFirst()) - order.amountIn(ticket.event()));
    CorrectOrder command =
        new CorrectOrder(ticket.event(), "", 0, List.of(), List.of(), keptAmount, 0);
    OrderView after =
        left.isEmpty()
            ? fullyReturnedOrder(command, order)
            : correctedOrder(command, order, left, returns, List.of());
    return resale.applyTo(
        withRetainedFee(order, after, command), List.of(), this::isArea, State.RESOLD);
  }

  private static boolean isUnpaid(OrderView order) {
    return order.state() == OrderState.CONFIRMED && !order.payment().isEmpty();
  }

  private void checkCorrectable(CorrectOrder command, OrderView order) {
    OrderState state = order.state();
    ModelRejection.throwIf(
        state == OrderState.OPEN, Rejection.ORDER_NOT_CONFIRMED, order.reference());
    boolean booked = state == OrderState.CONFIRMED || state == OrderState.CAPTURED;
    ModelRejection.throwIf(!booked, Rejection.ORDER_ENDED, state);
    boolean onlyPlaces =
        command.kept() + command.allowance() == 0 && order.ledger().duplicatePayments().isEmpty();
    boolean numbered = !isUnpaid(order) && IssuingRules.known(order, shard.featureVersion) != null;
    ModelRejection.throwIf(
        (isUnpaid(order) && !(shard.featureVersion >= 16 && onlyPlaces))
            || (!numbered && !command.tickets().isEmpty()),
        Rejection.ORDER_STEP_NOT_POSSIBLE,
        state);
    int before = order.ledger().corrections().count();
    ModelRejection.throwIf(
        command.corrections() != before, Rejection.ORDER_CORRECTED, order.reference());
    ModelRejection.throwIf(before >= 50, Rejection.TOO_MUCH_STATE, "corrections of an order");
  }

  private void checkPlace(CorrectOrder command, int at, OrderView order) {
    OrderItem item = command.taken().get(at).item();
    NaiveEvent event = selectionRules.event(item.event());
    ModelRejection.throwIf(
        !event.group().equals(order.group()) || !event.workspace.equals(order.workspace()),
        Rejection.EVENTS_IN_DIFFERENT_GROUPS,
        event.key);
    saleRules.checkOpen(event, Caller.ORGANISER);
    NaiveObject object = new Pick(event, item.object(), item.quantity()).object();
    for (NewPlace earlierPlace : command.taken().subList(0, at)) {
      boolean same =
          earlierPlace.item().event() == item.event()
              && earlierPlace.item().object() == item.object();
      ModelRejection.throwIf(same, Rejection.OBJECT_REPEATED, object.definition.label());
    }
    boolean bookedBefore =
        !order.events().contains(event.number)
            && event.objects.stream().anyMatch(other -> other.bookedBy(order.reference()) > 0);
    ModelRejection.throwIf(bookedBefore, Rejection.ORDER_EXISTS, order.reference());
    int extraQuantity = item.quantity();
    for (OrderItem returnedItem : command.returned()) {
      if (returnedItem.event() == item.event() && returnedItem.object() == item.object()) {
        extraQuantity -= returnedItem.quantity();
      }
    }
    if (extraQuantity > 0) {
      SelectionRules.checkOnSale(object, ChannelAccess.EVERY);
      SelectionRules.checkFree(object, extraQuantity, ChannelAccess.EVERY);
      shard.ticketRules.checkBookable(object, extraQuantity, ChannelAccess.EVERY);
    }
  }

  private void returnTickets(OrderItem item, NaiveReturn returns) {
    if (!returns.take(item)) {
      NaiveEvent event = selectionRules.event(item.event());
      boolean exists = event.hasObject(item.object());
      throw ModelRejection.of(
          Rejection.NOT_BOOKED_BY_ORDER,
          exists ? event.objects.get(item.object()).definition.label() : item.object());
    }
  }

  private OrderLine priceNewPlace(NewPlace place, OrderView order) {
    OrderItem item = place.item();
    NaiveEvent event = selectionRules.event(item.event());
    Prices prices = event.prices;
    ModelRejection.throwIf(
        !prices.currency().isEmpty()
            && !order.currency().isEmpty()
            && !order.currency().equals(prices.currency()),
        Rejection.CURRENCIES_DIFFER,
        event.key);
    if (place.price() == -1) {
      List<OrderLine> lines = new ArrayList<>();
      openRules.priceItems(List.of(item), lines);
      return lines.getFirst();
    }
    String type = item.ticketType();
    if (type.isEmpty() && !prices.ticketTypes().isEmpty()) {
      type = prices.ticketTypes().getFirst().key();
    }
    List<String> offeredTypes = prices.ticketTypes().stream().map(TicketType::key).toList();
    ModelRejection.throwIf(
        !type.isEmpty() && !offeredTypes.contains(type),
        Rejection.TICKET_TYPE_NOT_OFFERED,
        event.objects.get(item.object()).definition.label());
    return new OrderLine(
        item.event(),
        item.object(),
        item.quantity(),
        type,
        place.price(),
        0,
        new TierRules(shard).typeName(item.event(), type));
  }

  private OrderView correctedOrder(
      CorrectOrder command,
      OrderView order,
      List<OrderLine> lines,
      List<OrderLine> returnedLines,
      List<OrderLine> takenLines) {
    OrderCorrectionHistory before = CorrectedCopies.historyOf(order);
    List<OrderLine> allReturned = new ArrayList<>(before.returned());
    for (OrderLine line : returnedLines) {
      allReturned.add(
          isUnpaid(order)
              ? new OrderLine(
                  line.event(),
                  line.object(),
                  line.quantity(),
                  line.ticketType(),
                  0,
                  0,
                  line.typeName())
              : line);
    }
    List<Adjustment> adjustments = new ArrayList<>(before.adjustments());
    long keptAmount = command.kept();
    for (OrderLine line : returnedLines) {
      long share = Math.min(keptAmount, cost(line));
      if (share > 0) {
        adjustments.add(new Adjustment(line.event(), share));
      }
      keptAmount -= share;
    }
    if (takenLines.isEmpty() && shard.featureVersion >= (command.allowance() == 0 ? 34 : 35)) {
      for (int event : order.events()) {
        List<OrderLine> there = lines.stream().filter(line -> line.event() == event).toList();
        long fee = event == before.firstEvent() ? order.orderFee() : 0;
        // A resale has no command of its own, and so no reference.
        if (there.isEmpty() || command.order().isEmpty()) {
          CorrectedCopies.offsetGoodwill(adjustments, event, fee + OrderLine.sum(there));
        }
      }
    }
    if (command.allowance() > 0) {
      adjustments.add(new Adjustment(command.event(), -command.allowance()));
    }
    if (shard.featureVersion >= 35) {
      CorrectedCopies.moveGoodwill(adjustments, order, lines, allReturned);
    }
    long total = order.orderFee();
    for (OrderLine line : lines) {
      total += cost(line);
    }
    for (Adjustment adjustment : adjustments) {
      total += adjustment.amount();
    }
    OrderCorrectionHistory corrections =
        new OrderCorrectionHistory(
            before.count() + 1,
            before.firstEvent(),
            isUnpaid(order) ? total : before.charged(),
            allReturned,
            adjustments,
            before.retainedAtEnd());
    OrderView newOrder =
        copies()
            .copyOrder(
                shard.ticketRules.withTicketNumbers(order),
                order.state(),
                lines,
                total,
                corrections);
    if (shard.featureVersion < 12 || order.discount() == 0) {
      return newOrder;
    }
    long oldDiscount = returnedLines.stream().mapToLong(this::discountOf).sum();
    long newDiscount = takenLines.stream().mapToLong(this::discountOf).sum();
    return oldDiscount > newDiscount
        ? newOrder.withDiscount(Math.max(0, order.discount() - oldDiscount + newDiscount))
        : newOrder;
  }

  /** Returns the amount by which a line is below its current list price. */
  private long discountOf(OrderLine line) {
    NaiveEvent event = Objects.requireNonNull(shard.events.get(line.event()));
    int category = event.objects.get(line.object()).definition.category();
    Prices.Price price =
        event.prices.price(event.venue.categories().get(category).key(), line.ticketType());
    long ticket = price == null ? 0 : price.amount();
    ticket += ticket > 0 ? event.prices.feePerTicket() : 0;
    return Math.max(0, line.quantity() * ticket - cost(line));
  }

  private OrderView fullyReturnedOrder(CorrectOrder command, OrderView order) {
    OrderCorrectionHistory before = CorrectedCopies.historyOf(order);
    OrderCorrectionHistory corrections =
        new OrderCorrectionHistory(
            before.count() + 1,
            before.firstEvent(),
            before.charged(),
            before.returned(),
            before.adjustments(),
            command.kept());
    OrderState next =
        order.state() == OrderState.CAPTURED ? OrderState.REFUND_DUE : OrderState.CANCELLED;
    OrderView endedOrder =
        copies().copyOrder(order, next, order.lines(), order.total(), corrections);
    return next == OrderState.REFUND_DUE && BalanceRules.netBalance(endedOrder) <= 0
        ? copies().copyOrder(order, OrderState.REFUNDED, order.lines(), order.total(), corrections)
        : endedOrder;
  }

  private CorrectedCopies copies() {
    return new CorrectedCopies(shard.wallMillis);
  }

  private static long cost(OrderLine line) {
    return line.quantity() * (line.price() + line.fee());
  }

  void book(OrderLine line, OrderView order) {
    NaiveObject object = selectionRules.event(line.event()).objects.get(line.object());
    String previous = object.status;
    if (object.isArea()) {
      AreaRules.takePlaces(
          object, ChannelAccess.EVERY, line.quantity(), 0, order.reference(), order.buyer());
    } else {
      object.status = BOOKED;
      object.token = 0;
      object.order = order.reference();
      object.buyer = order.buyer();
    }
    shard.recordChange(
        object, Change.Reason.BOOKED, previous, line.quantity(), 0, order.reference());
  }
}
