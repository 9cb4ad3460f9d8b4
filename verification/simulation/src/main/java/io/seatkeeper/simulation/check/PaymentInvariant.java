package io.seatkeeper.simulation.check;

import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.codec.OrderCodec;
import io.seatkeeper.core.command.Command.RestoreBookings;
import io.seatkeeper.core.command.Command.RestoredOrder;
import io.seatkeeper.core.command.OrderCommand;
import io.seatkeeper.core.command.OrderCommand.RecordPartPayment;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.command.OrderCommand.RecordProviderRefund;
import io.seatkeeper.core.command.OrderCommand.RecordRefund;
import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.order.Movement;
import io.seatkeeper.core.order.OrderCorrectionHistory;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Change.EventChanged;
import io.seatkeeper.core.outcome.Change.OrderChanged;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.state.EventRevenueView;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.EventView.AreaShareView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.simulation.money.BalanceRules;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks the payments of a sale from requests and responses only: every captured payment ends in
 * seats booked under its order or in a refund that is due or made; an order's total always equals
 * the sum of its lines; an open order's places are held by its token.
 */
final class PaymentInvariant {
  private static final Set<OrderState> MONEY_TAKEN =
      EnumSet.of(OrderState.CAPTURED, OrderState.REFUND_DUE, OrderState.REFUNDED);

  private final Map<Reference, Entry> entries = new LinkedHashMap<>();

  record Reference(int event, String order) {}

  /** An order's acknowledged total, and the references of its payments and refunds. */
  record Entry(long total, Set<String> payments, Set<String> refunds) {
    static final Entry NOTHING = new Entry(-1, Set.of(), Set.of());
  }

  /** Records a response, and checks the orders that it and its changes refer to. */
  void check(Request request, ApplyResult result, ShardView view, List<String> faults) {
    if (request.command() instanceof OrderCommand command
        && result.outcome() instanceof Outcome.Done success
        && !result.repeated()) {
      boolean changed =
          result.changes().stream()
              .anyMatch(change ->
                  change instanceof OrderChanged order
                      && order.state() != OrderState.EXPIRED
                      && order.action() == TicketAction.NONE);
      recordResponse(command, success, changed);
      OrderView order = view.order(command.event(), command.order());
      if (order != null && changed) {
        recordNewPrice(command, success, order);
      }
      Reference reference = new Reference(command.event(), command.order());
      checkEntry(reference, entries.getOrDefault(reference, Entry.NOTHING), view, faults);
    }
    if (request.command() instanceof RestoreBookings restore
        && result.outcome() instanceof Outcome.Done
        && !result.repeated()) {
      for (RestoredOrder restoredOrder : restore.orders()) {
        String order = OrderCodec.decode(restoredOrder.order()).reference();
        entries.keySet().removeIf(reference -> reference.order().equals(order));
      }
    }
    Map<Reference, OrderChanged> latest = new LinkedHashMap<>();
    for (Change change : result.changes()) {
      if (change instanceof OrderChanged orderChange) {
        latest.put(new Reference(orderChange.event(), orderChange.order()), orderChange);
      } else if (change instanceof EventChanged fact
          && isEventRemoval(fact)
          && view.event(fact.event()) == null) {
        entries.keySet().removeIf(reference -> reference.event() == fact.event());
        latest.keySet().removeIf(reference -> reference.event() == fact.event());
      }
    }
    latest.values().forEach(orderChange -> checkOrderChange(orderChange, view, faults));
  }

  /** A deleted event can be restored for some time, with its orders. */
  private static boolean isEventRemoval(EventChanged fact) {
    return fact.fact() == Change.EventFact.DELETED || fact.fact() == Change.EventFact.FORGOTTEN;
  }

  private static void checkOrderChange(OrderChanged change, ShardView view, List<String> faults) {
    OrderView order = view.order(change.event(), change.order());
    EventView event = view.event(change.event());
    if (order == null || event == null || order.state() != change.state()) {
      faults.add("money: " + change + ", but it is " + order);
    } else {
      checkOrder(order, event, faults);
    }
  }

  /**
   * Checks all orders against the recorded responses.
   *
   * @param stoppedGroups frozen groups, whose deadlines are suspended
   */
  void checkAll(ShardView view, Set<String> stoppedGroups, List<String> faults) {
    Set<OrderView> dueOrders = new LinkedHashSet<>();
    List<EventView> deletedEvents = view.deletedEvents();
    for (WorkspaceView workspace : view.workspaces()) {
      String name = workspace.workspace();
      List<OrderView> listedOrders = view.refundsDue(name);
      List<EventView> events = new ArrayList<>(view.events(name));
      deletedEvents.stream().filter(event -> event.workspace().equals(name)).forEach(events::add);
      for (EventView event : events) {
        checkEvent(event, view, stoppedGroups, faults);
        view.orders(event.event()).stream()
            .filter(order -> order.refundDue() > 0)
            .forEach(dueOrders::add);
      }
      for (OrderView order : listedOrders) {
        if (!dueOrders.remove(order)) {
          faults.add("money is listed to be returned, but is not: " + order);
        }
      }
    }
    if (!dueOrders.isEmpty()) {
      faults.add("money is to be returned, but not listed: " + dueOrders);
    }
    entries.forEach((reference, entry) -> checkEntry(reference, entry, view, faults));
  }

  private void recordResponse(OrderCommand command, Outcome.Done success, boolean changed) {
    Reference reference = new Reference(command.event(), command.order());
    Entry before = entries.getOrDefault(reference, Entry.NOTHING);
    switch (success) {
      case Outcome.OrderOpened opening -> {
        // One that was opened before may have been corrected since: its answer has the new total.
        if (changed) {
          entries.put(reference, new Entry(opening.total(), before.payments(), before.refunds()));
        }
      }
      case Outcome.PaymentRecorded paymentRecord -> {
        String payment =
            switch (command) {
              case RecordPayment whole -> whole.payment();
              case RecordPartPayment part -> part.payment();
              default -> null;
            };
        if (payment != null) {
          Set<String> payments = withReference(before.payments(), payment);
          entries.put(reference, new Entry(before.total(), payments, before.refunds()));
        }
      }
      case Outcome.RefundRecorded _, Outcome.OrderCancelled _ -> {
        String refund =
            switch (command) {
              case RecordRefund due -> due.refund();
              case RecordProviderRefund made -> made.refund();
              default -> null;
            };
        if (refund != null) {
          Set<String> refunds = withReference(before.refunds(), refund);
          entries.put(reference, new Entry(before.total(), before.payments(), refunds));
        }
      }
      default -> {
        // Says nothing about money.
      }
    }
  }

  /** Only a correction before the payment changes an order's price, and then the payment itself. */
  private void recordNewPrice(OrderCommand command, Outcome.Done success, OrderView order) {
    long price;
    if (command instanceof RecordPartPayment || hasDeposits(order)) {
      // The reference model checks how deposits divide the price.
      price = -1;
    } else if (success instanceof Outcome.OrderCorrected correction
        && correction.state() == OrderState.CONFIRMED) {
      price = correction.total();
    } else if (command instanceof RecordPayment payment
        && payment.taken() > 0
        && payment.payment().equals(order.payment())
        && order.corrections().count() > 0) {
      price = payment.taken();
    } else {
      return;
    }
    for (int event : order.events()) {
      entries.computeIfPresent(
          new Reference(event, order.reference()),
          (_, before) -> new Entry(price, before.payments(), before.refunds()));
    }
  }

  private static boolean hasDeposits(OrderView order) {
    return !order.ledger().deposits().isEmpty();
  }

  private static void checkEntry(
      Reference reference, Entry entry, ShardView view, List<String> faults) {
    OrderView order = view.order(reference.event(), reference.order());
    if (order == null) {
      faults.add("money: " + reference + " was acknowledged and is gone");
      return;
    }
    if (entry.total() >= 0 && entry.total() != order.charged()) {
      faults.add("money: " + reference + " cost " + entry.total() + ", now " + order.charged());
    }
    for (String payment : entry.payments()) {
      boolean own = payment.equals(order.payment()) && MONEY_TAKEN.contains(order.state());
      if (!own && order.extraPaymentAmount(payment) == 0) {
        faults.add("money: payment " + payment + " is lost: " + order);
      }
    }
    for (String refund : entry.refunds()) {
      if (order.refunds().stream().noneMatch(other -> other.reference().equals(refund))
          && !order.ledger().reversals().contains(refund)) {
        faults.add("money: refund " + refund + " was forgotten: " + order);
      }
    }
  }

  private static Set<String> withReference(Set<String> references, String reference) {
    Set<String> copy = new LinkedHashSet<>(references);
    copy.add(reference);
    return copy;
  }

  private static void checkOrder(OrderView order, EventView event, List<String> faults) {
    checkSums(order, faults);
    long total = order.orderFee();
    for (OrderCorrectionHistory.Adjustment adjustment : order.corrections().adjustments()) {
      total += adjustment.amount();
    }
    for (OrderLine line : order.lines()) {
      total += line.quantity() * (line.price() + line.fee());
      if (line.event() == event.event() && !hasPlace(order, line.object(), event)) {
        faults.add("money: " + order + " has not what line " + line + " says");
      }
    }
    if (total != order.total()) {
      faults.add("money: " + order + " does not cost what its lines cost");
    }
  }

  /** Every amount captured for an order is accounted for exactly once. */
  private static void checkSums(OrderView order, List<String> faults) {
    long takenAmount = MONEY_TAKEN.contains(order.state()) ? order.charged() : 0;
    for (Movement movement : order.ledger().movements()) {
      takenAmount += movement.isPayment() ? movement.amount() : 0;
    }
    long returnedAmount = order.refunds().stream().mapToLong(Movement::amount).sum();
    if (order.movements().stream().mapToLong(Movement::net).sum() != takenAmount - returnedAmount) {
      faults.add("money: the ledger does not add up: " + order);
    }
    EventRevenueView sum = EventRevenueView.NONE;
    for (int event : order.events()) {
      EventRevenueView part = EventRevenueView.NONE.plus(order, event);
      long overdraft = event == order.event() ? BalanceRules.overdraft(order) : 0;
      long min = Math.min(Math.min(part.captured() + overdraft, part.retained()), part.owed());
      if (Math.min(min, Math.min(part.refundDue(), part.refunded())) < 0) {
        faults.add("money: less than nothing in event " + event + ": " + order);
      }
      sum = sum.plus(order, event);
    }
    if (sum.captured() + sum.retained() + sum.refundDue() + sum.refunded() != takenAmount
        || sum.refunded() != returnedAmount
        || sum.refundDue() != order.refundDue()
        || sum.owed() != order.owed()) {
      faults.add("money: " + takenAmount + " was taken, which is not in " + sum + ": " + order);
    }
  }

  private static void checkEvent(
      EventView event, ShardView view, Set<String> stoppedGroups, List<String> faults) {
    ReceiptAndPromoInvariant.check(event, view.orders(event.event()), faults);
    EventRevenueView sum = EventRevenueView.NONE;
    List<OrderView> openOrders = new ArrayList<>();
    for (OrderView order : view.orders(event.event())) {
      sum = sum.plus(order, event.event());
      checkOrder(order, event, faults);
      if (order.state() == OrderState.OPEN) {
        openOrders.add(order);
        if (order.payByLogMillis() <= view.logMillis() && !stoppedGroups.contains(event.group())) {
          faults.add("I4: open past its deadline: " + order);
        }
      }
    }
    if (!sum.equals(view.revenue(event.event()))) {
      faults.add("money of event " + event.event() + " is not " + view.revenue(event.event()));
    }
    if (openOrders.stream().map(OrderView::token).distinct().count() < openOrders.size()) {
      faults.add("a token has two open orders: " + openOrders);
    }
  }

  Map<Reference, Entry> extractEvents(Set<Integer> events) {
    Map<Reference, Entry> result = new LinkedHashMap<>(entries);
    result.keySet().removeIf(reference -> !events.contains(reference.event()));
    entries.keySet().removeAll(result.keySet());
    return result;
  }

  void importEntries(Map<Reference, Entry> notes) {
    entries.putAll(notes);
  }

  private static boolean hasPlace(OrderView order, int object, EventView event) {
    boolean open = order.state() == OrderState.OPEN;
    if (!open && !order.state().isBooked()) {
      return true;
    }
    int quantity = order.annotations().tickets().offeredCount(event.event(), object);
    if (event.venue().object(object).kind() != ObjectKind.AREA) {
      return open
          ? event.token(object) == order.token()
          : quantity > 0 || event.order(object).equals(order.reference());
    }

    for (AreaShareView share : event.areaShares(object)) {
      boolean own = open ? share.token() == order.token() : share.order().equals(order.reference());
      quantity += own ? share.quantity() : 0;
    }
    return quantity >= order.quantityOf(event.event(), object);
  }
}
