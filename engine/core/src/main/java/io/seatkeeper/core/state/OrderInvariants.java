package io.seatkeeper.core.state;

import static io.seatkeeper.core.order.IssuedTicket.State.VALID;

import io.seatkeeper.core.command.GroupState;
import io.seatkeeper.core.order.IssuedFacts;
import io.seatkeeper.core.order.IssuedTicket;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.Statement;
import io.seatkeeper.core.outcome.OrderState;
import java.util.List;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * Checks orders against their objects and amounts: an open order's objects are held by its token, a
 * paid order's are booked under it, and every amount is matched by a ticket or a refund.
 */
public final class OrderInvariants {
  private final ShardState state;
  private final Int2ObjectHashMap<EventRevenueView> money = new Int2ObjectHashMap<>();

  OrderInvariants(ShardState state) {
    this.state = state;
  }

  void run() {
    int openCount = 0;
    int indexedCount = 0;
    for (OrderView order : state.orders().all()) {
      check(order);
      boolean frozen = state.groups().group(order.group()).state() == GroupState.FROZEN;
      if (order.state() == OrderState.OPEN && !frozen) {
        openCount++;
        require(order.payByLogMillis() > state.logMillis(), "open orders have time left");
      }
      for (int event : order.events()) {
        EventRevenueView before = money.get(event);
        EventRevenueView previous = before == null ? EventRevenueView.NONE : before;
        money.put(event, previous.plus(order, event));
      }
    }
    for (OrderView order : state.orders().all()) {
      indexedCount += state.orders().openOrdersOf(order.token()).contains(order) ? 1 : 0;
    }
    require(openCount == indexedCount, "open orders are known to their tokens");
    checkCodesAndReceipts();
    for (EventState event : state.events().all()) {
      EventRevenueView revenue = money.get(event.number());
      EventRevenueView previous = revenue == null ? EventRevenueView.NONE : revenue;
      require(previous.equals(state.orders().revenue(event.number())), "money is counted");
    }
  }

  /** Checks the usage counts of promo codes, and that receipt numbers are unique. */
  private void checkCodesAndReceipts() {
    PromoCodeUsageTable codes = new PromoCodeUsageTable();
    OrderTable.Receipts receipts = new OrderTable.Receipts();
    for (OrderView order : state.orders().all()) {
      codes.addOrder(order);
      // A purged event's receipt numbers are forgotten, so a restore cannot check against them.
      if (state.event(order.event()) != null) {
        require(!receipts.isUsed(order), "receipts have numbers of their own");
        receipts.add(order);
        boolean counted = order.receipt() == 0 || state.orders().receipts().isUsed(order);
        require(counted, "receipts are counted");
      }
    }
    for (EventState event : state.events().all()) {
      require(
          codes.usageIn(event.number()).equals(state.orders().codesUsed(event.number())),
          "uses of codes are counted");
    }
  }

  private void check(OrderView order) {
    checkAmounts(order);
    for (OrderLine line : order.lines()) {
      EventState event = state.event(line.event());
      if (event != null) {
        require(event.group().equals(order.group()), "orders are of one group");
      }
      if (event != null && !event.isFenced()) {
        checkPlaces(order, event, line.object());
      }
    }
  }

  /**
   * Checks the invariants that involve only the order itself.
   *
   * @throws InvariantBrokenException when one is broken
   */
  public static void checkAmounts(OrderView order) {
    long total = order.orderFee() + order.corrections().adjustmentTotal();
    for (OrderLine line : order.lines()) {
      require(line.quantity() > 0, "lines have tickets");
      total += line.amount();
    }
    require(total == order.total(), "orders cost what their lines cost");
    boolean taken =
        switch (order.state()) {
          case CAPTURED, REFUND_DUE, REFUNDED -> true;
          case CONFIRMED, VOIDED -> !order.isFree();
          case OPEN, FAILED, EXPIRED -> false;
          case CANCELLED -> !order.payment().isEmpty();
        };
    require(taken != order.payment().isEmpty(), "orders know their payment");
    require(
        order.isCorrected() || (order.state() == OrderState.REFUNDED) != order.refund().isEmpty(),
        "orders know their refund");
    for (String duplicate : order.ledger().duplicatePayments()) {
      require(order.leftOf(duplicate) >= 0, "no duplicate payment is refunded twice");
    }
    require(!order.state().isBooked() || order.overdraft() == 0, "an overdraft ends its order");
    require(
        order.wasCaptured()
            || order.ledger().deposits().isEmpty()
            || (order.awaitsPayment() && order.netPaid() + order.charged() == order.total()),
        "a reservation is charged what its deposits leave");
    IssuedFacts facts = order.annotations().issued();
    if (facts != null) {
      checkIssued(order, facts);
    }
  }

  private static void checkIssued(OrderView order, IssuedFacts facts) {
    if (facts.isNothing()) {
      require(facts.equals(IssuedFacts.NOTHING) && !order.hasTickets(), "sales issue tickets");
      return;
    }
    List<IssuedTicket> tickets = facts.tickets();
    require(
        tickets.stream()
            .map(IssuedTicket::line)
            .toList()
            .equals(IssuedTicket.of(order.lines()).stream().map(IssuedTicket::line).toList()),
        "each place has a ticket at its price");
    require(
        tickets.stream().map(ticket -> ticket.place().withTicketType("")).distinct().count()
            == tickets.size(),
        "tickets have codes of their own");
    List<Integer> numbers =
        facts.allTickets().map(IssuedTicket::number).filter(number -> number != 0).toList();
    require(
        numbers.stream().distinct().count() == numbers.size()
            && tickets.stream().allMatch(ticket -> ticket.number() > 0),
        "tickets have numbers of their own");
    require(
        tickets.stream().allMatch(ticket -> (ticket.state() == VALID) == order.hasTickets())
            && facts.removedTickets().stream().noneMatch(ticket -> ticket.state() == VALID)
            && (facts.endedWallMillis() == 0 || !order.hasTickets()),
        "tickets end with their order");
    require(
        !facts.statements().isEmpty()
            && facts.statements().stream().mapToLong(Statement::amount).sum() == order.total(),
        "receipts add up to the total");
  }

  private void checkPlaces(OrderView order, EventState event, int object) {
    int quantity = order.quantityOf(event.number(), object);
    boolean area = event.objects().isArea(object);
    if (order.state() == OrderState.OPEN) {
      boolean held =
          area
              ? event.area(object).heldBy(order.token()) >= quantity
              : event.tokenOf(object) == order.token();
      require(held, "an open order's places are held by its token");
    } else if (order.state().isBooked()) {
      int offeredCount = order.annotations().tickets().offeredCount(event.number(), object);
      require(
          event.bookedBy(object, order.reference()) + offeredCount >= quantity,
          "a paid order's places are booked under it");
    }
  }

  private static void require(boolean holds, String message) {
    if (!holds) {
      throw new InvariantBrokenException(message);
    }
  }
}
