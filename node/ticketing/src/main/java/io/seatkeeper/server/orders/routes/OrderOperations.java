package io.seatkeeper.server.orders.routes;

import io.seatkeeper.core.command.OrderCommand;
import io.seatkeeper.core.command.OrderCommand.CancelOrder;
import io.seatkeeper.core.command.OrderCommand.ConfirmOrder;
import io.seatkeeper.core.command.OrderCommand.CorrectOrder;
import io.seatkeeper.core.command.OrderCommand.ExtendReservation;
import io.seatkeeper.core.command.OrderCommand.FailOrder;
import io.seatkeeper.core.command.OrderCommand.NewPlace;
import io.seatkeeper.core.command.OrderCommand.RecordPartPayment;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.command.OrderCommand.RecordRefund;
import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.command.OrderCommand.VoidOrder;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.core.order.IssuedFacts;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.TicketPlace;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome.PaymentRecorded;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.ShardException;
import io.seatkeeper.server.orders.OrderBodies;
import io.seatkeeper.server.orders.OrderMapper;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.method.Chargebacks;
import io.seatkeeper.server.payment.method.OfflinePayment;
import io.seatkeeper.server.payment.method.OrderPayment;
import io.seatkeeper.server.payment.method.RefundProgress;
import io.seatkeeper.server.payment.processing.PaymentOrderAccess;
import io.seatkeeper.server.payment.processing.PaymentProcessor;
import io.seatkeeper.server.payment.refundretries.RequestedRefunds;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The operations on an order, for every entry point: its own routes, a basket, a till, a guest
 * list, a cancelled event. Not for event loops.
 *
 * <p>Each operation throws a {@link ProblemException} when it is rejected. Its {@code key} lets the
 * engine deduplicate a retry; pass null for idempotent steps.
 */
public final class OrderOperations {
  private static final Logger LOG = LoggerFactory.getLogger(OrderOperations.class);
  private static final Duration MAX_RESERVATION = Duration.ofDays(731);

  private final OrderService orderService;
  private final PaymentProcessor payments;
  private final RequestedRefunds requestedRefunds;
  private final ReturnedTickets returnedTickets;

  OrderOperations(
      OrderService orderService,
      PaymentProcessor payments,
      RequestedRefunds requestedRefunds,
      ReturnedTickets returnedTickets) {
    this.requestedRefunds = requestedRefunds;
    this.returnedTickets = returnedTickets;
    this.orderService = orderService;
    this.payments = payments;
  }

  /**
   * Books an open order.
   *
   * @param payment the reference of its authorisation; empty for a free order
   */
  public Reply confirm(LoadedOrder order, String payment, @Nullable RequestKey key)
      throws InterruptedException {
    return submitStep(
        order, key, (event, reference) -> new ConfirmOrder(event, reference, payment));
  }

  /**
   * Records a captured payment in any state, and books an open order. A late or duplicate payment
   * becomes due for a refund.
   *
   * @param amount in minor units; 0 for the order's price
   */
  public Reply capture(LoadedOrder order, String payment, long amount, @Nullable RequestKey key)
      throws InterruptedException {
    OrderView view = order.order();
    if (view.state() == OrderState.OPEN
        && !view.isFree()
        && (amount == 0 || amount == view.total())) {
      // If it has ended or was confirmed meanwhile, the payment is recorded for that state.
      CommandDispatcher.tryRun(
          () -> confirm(order, payment, null), Rejection.ORDER_ENDED, Rejection.PAYMENT_DIFFERS);
    }
    return submitPayment(
        order,
        key,
        (event, reference) -> new RecordPayment(event, reference, payment, true, amount));
  }

  /**
   * Records a payment of any amount for a reservation or a paid order.
   *
   * @param outstanding as in {@link RecordPartPayment}
   */
  public Reply payPart(
      LoadedOrder order, String payment, long amount, long outstanding, RequestKey key)
      throws InterruptedException {
    requireChangeableAmount(order.order());
    return submitPayment(
        order,
        key,
        (event, reference) ->
            new RecordPartPayment(event, reference, payment, amount, outstanding));
  }

  private Reply submitPayment(
      LoadedOrder order, @Nullable RequestKey key, PaymentOrderAccess.Step step)
      throws InterruptedException {
    Reply reply = submitStep(order, key, step);
    if (reply.outcome() instanceof PaymentRecorded outcome
        && outcome.state() == OrderState.CAPTURED) {
      // The buyer may have begun a card payment too, and nobody polls captured orders.
      payments.reconcileLater(new OrderName(order.event().key(), order.order().reference()));
    }
    return reply;
  }

  /** A buyer who returns from a bank's page reads the order, and may be ahead of the webhook. */
  void refreshPayment(OrderBodies.Order body) {
    if (body.paymentMethod() != null
        && (body.state() == OrderState.OPEN || body.state() == OrderState.EXPIRED)) {
      payments.refresh(new OrderName(body.event(), body.order()));
    }
  }

  /** Ends an open order; its hold token keeps the places. */
  public Reply fail(LoadedOrder order, @Nullable RequestKey key) throws InterruptedException {
    return submitStep(order, key, FailOrder::new);
  }

  /** Ends a confirmed order whose authorisation was voided. */
  public Reply voidPayment(LoadedOrder order, @Nullable RequestKey key)
      throws InterruptedException {
    return submitStep(order, key, VoidOrder::new);
  }

  /** Postpones the payment deadline of an order that is paid by bank transfer or at the counter. */
  Reply extendReservation(LoadedOrder order, long untilMillis, RequestKey key)
      throws InterruptedException {
    OfflinePayment payment = OfflinePayment.deferredOf(order.order());
    if (payment == null) {
      throw Problem.of(Rejection.ORDER_STEP_NOT_POSSIBLE, order.order().state().name())
          .toException();
    }
    long deadline = payment.deadlineMillis(order.order());
    if (untilMillis < deadline
        || untilMillis > order.order().openedWallMillis() + MAX_RESERVATION.toMillis()) {
      throw Problems.invalidValue(
          "/until",
          "Enter a time after the current deadline, "
              + OrderMapper.formatTime(deadline)
              + ", and at most two years after the order.");
    }
    return submitStep(
        order,
        key,
        (event, reference) ->
            new ExtendReservation(event, reference, payment.originalDeadlineMillis(), untilMillis));
  }

  /** Moves a reservation's current payment deadline, in either direction. */
  public Reply moveDeadline(LoadedOrder order, long currentMillis, long untilMillis)
      throws InterruptedException {
    return submitStep(
        order,
        null,
        (event, reference) -> new ExtendReservation(event, reference, currentMillis, untilMillis));
  }

  /** Ends an order; money that was taken becomes due. */
  public Reply cancel(LoadedOrder order, @Nullable RequestKey key) throws InterruptedException {
    return submitStep(order, key, CancelOrder::new);
  }

  /** A refund that bounced would do so again, so staff return that money by other means. */
  public static boolean isRefundable(OrderView order) {
    return order.refundDue() > 0 && Chargebacks.failedRefundsOf(order).isEmpty();
  }

  RefundProgress refundProgress(LoadedOrder order) throws InterruptedException {
    return payments.refundProgress(new OrderName(order.event().key(), order.order().reference()));
  }

  /** Refunds what is due through the provider. Whatever that cannot refund now stays due. */
  void tryRefund(LoadedOrder order) throws InterruptedException {
    if (isRefundable(order.order())) {
      OrderName name = new OrderName(order.event().key(), order.order().reference());
      try {
        requestedRefunds.refund(name);
      } catch (ProblemException | ShardException e) {
        LOG.debug("Could not refund {}; the refund remains due: {}", name, e.getMessage());
      }
    }
  }

  /**
   * Records a refund.
   *
   * @param payment empty for the first payment of which something is due
   * @param amount in minor units; 0 for all that is due of the payment
   */
  public Reply refund(
      LoadedOrder order, String refund, String payment, long amount, @Nullable RequestKey key)
      throws InterruptedException {
    return submitStep(
        order,
        key,
        (event, reference) -> new RecordRefund(event, reference, refund, payment, amount));
  }

  /**
   * Records the refund of all that is due, of each of the order's payments.
   *
   * @param refunds gives the refund's reference for a payment
   * @param keys gives the key for a payment
   */
  public void refundAll(
      LoadedOrder order, UnaryOperator<String> refunds, Function<String, @Nullable RequestKey> keys)
      throws InterruptedException {
    for (String payment : order.order().paymentsToRefund()) {
      refund(order, refunds.apply(payment), payment, 0, keys.apply(payment));
    }
  }

  /**
   * Offers a ticket for return, withdraws that offer, or transfers the ticket.
   *
   * @param transfer identifies a transfer; otherwise 0
   */
  public Reply changeTicket(
      LoadedOrder order, TicketAction action, TicketPlace ticket, long transfer)
      throws InterruptedException {
    try {
      return submitTicketChange(order, action, ticket, transfer);
    } catch (ProblemException e) {
      if (!e.problem().is(Rejection.ORDER_CORRECTED)) {
        throw e;
      }
      // Goodwill, such as a refund that the provider has just reported, moves no ticket.
      LoadedOrder latest = orderService.findLatest(order.event(), order.order().reference());
      IssuedFacts before = order.order().issued();
      IssuedFacts now = latest.order().issued();
      if (before == null || now == null || !before.tickets().equals(now.tickets())) {
        throw e;
      }
      return submitTicketChange(latest, action, ticket, transfer);
    }
  }

  private Reply submitTicketChange(
      LoadedOrder order, TicketAction action, TicketPlace ticket, long transfer)
      throws InterruptedException {
    int corrections = order.order().corrections().count();
    return submitStep(
        order,
        null,
        (_, reference) ->
            new OrderCommand.ChangeTicket(
                ticket.event(),
                reference,
                action,
                ticket.object(),
                ticket.ordinal(),
                ticket.ticketType(),
                corrections,
                transfer));
  }

  /**
   * Records refunds that were made at the provider, beyond what is due, as goodwill. They then do
   * not count towards a later refund.
   */
  public void recordGoodwill(LoadedOrder order) throws InterruptedException {
    payments.recordProviderRefunds(new OrderName(order.event().key(), order.order().reference()));
  }

  /** Whether the engine has applied a command with this key. */
  public static boolean wasApplied(LoadedOrder order, RequestKey key) {
    return order.event().shard().read(view -> view.outcomeOf(key) != null);
  }

  /**
   * The parameters of a correction.
   *
   * @param expectedCount how many corrections the caller knows of
   * @param tickets the numbers of tickets to return besides those places, as the API shows them
   */
  record CorrectionSpec(
      int expectedCount,
      List<OrderItem> returned,
      List<NewPlace> taken,
      long kept,
      long allowance,
      List<String> tickets) {
    CorrectionSpec(
        int expectedCount,
        List<OrderItem> returned,
        List<NewPlace> taken,
        long kept,
        long allowance) {
      this(expectedCount, returned, taken, kept, allowance, List.of());
    }
  }

  /** Removes places without a refund fee; an order that keeps none is cancelled. */
  public Reply removePlaces(LoadedOrder order, List<OrderItem> places) throws InterruptedException {
    OrderView view = order.order();
    return places.stream().mapToInt(OrderItem::quantity).sum()
            == view.lines().stream().mapToInt(OrderLine::quantity).sum()
        ? cancel(order, null)
        : correct(
            order, new CorrectionSpec(view.corrections().count(), places, List.of(), 0, 0), null);
  }

  /** Exchanges tickets of a free order for others that are free too. */
  public Reply exchangeFreeTickets(
      LoadedOrder order, List<OrderItem> returnedItems, List<OrderItem> takenItems)
      throws InterruptedException {
    List<NewPlace> places = takenItems.stream().map(item -> new NewPlace(item, 0)).toList();
    return correct(
        order,
        new CorrectionSpec(order.order().corrections().count(), returnedItems, places, 0, 0),
        null);
  }

  /** Removes or exchanges places, or lowers the price. */
  Reply correct(LoadedOrder order, CorrectionSpec change, @Nullable RequestKey key)
      throws InterruptedException {
    OrderView view = order.order();
    requireChangeableAmount(view);
    if (view.refundDue() > 0
        && !change.taken.isEmpty()
        && (key == null || !wasApplied(order, key))) {
      requireNoPendingRefund(order);
    }
    ReturnedTickets.Choice choice = returnedTickets.choose(order, change.returned, change.tickets);
    return submitStep(
        order,
        key,
        (event, reference) ->
            new CorrectOrder(
                event,
                reference,
                change.expectedCount,
                choice.items(),
                change.taken,
                change.kept,
                change.allowance,
                choice.numbers()));
  }

  /** New places are paid from the refund due, which must not be on its way to the buyer. */
  private void requireNoPendingRefund(LoadedOrder order) throws InterruptedException {
    Long underWay = refundProgress(order).underWay();
    if (underWay == null && OrderPayment.methodOf(order.order()) != null) {
      // Unlike a card's, these refunds are usually pending at first.
      throw Problem.of(
              ProblemCode.PROVIDER_SILENT,
              "The provider has not said whether a refund of this order is pending, so nothing was"
                  + " changed. Retry later.")
          .toException();
    }
    if (underWay != null && underWay > 0) {
      throw Problem.of(
              ProblemCode.REFUND_UNDER_WAY,
              "A refund of this order is pending. Add or exchange places once the provider has"
                  + " completed it.")
          .toException();
    }
  }

  private static void requireChangeableAmount(OrderView order) {
    if (hasFixedAmount(order)) {
      throw (order.state() == OrderState.OPEN
              ? Problem.of(Rejection.ORDER_NOT_CONFIRMED, order.reference())
              : Problem.of(Rejection.ORDER_STEP_NOT_POSSIBLE, order.state().name()))
          .toException();
    }
  }

  /** Whether a provider or a shop is about to capture the total that it knows. */
  private static boolean hasFixedAmount(OrderView order) {
    return order.state() == OrderState.OPEN
        || (order.awaitsPayment() && OfflinePayment.deferredOf(order) == null);
  }

  /** Whether an order still has places of an event. */
  public static boolean hasPlaces(OrderView order, int event) {
    return (order.state() == OrderState.OPEN || order.state().isBooked())
        && order.lines().stream().anyMatch(line -> line.event() == event);
  }

  /**
   * The command that removes an event's places from an order, which keeps those of other events.
   * Null when it has none, or an authorised payment must be captured first.
   */
  public static @Nullable OrderCommand removalCommand(OrderView order, int event) {
    if (!hasPlaces(order, event)) {
      return null;
    }
    List<OrderItem> items =
        order.lines().stream()
            .filter(line -> line.event() == event)
            .limit(Limits.OBJECTS_PER_COMMAND)
            .map(line -> new OrderItem(event, line.object(), line.quantity(), line.ticketType()))
            .toList();
    if (order.state() == OrderState.OPEN || items.size() == order.lines().size()) {
      return new CancelOrder(event, order.reference());
    }
    return hasFixedAmount(order)
        ? null
        : new CorrectOrder(
            event, order.reference(), order.corrections().count(), items, List.of(), 0, 0);
  }

  /**
   * The command that confirms or ends an open order as a later state of it shows.
   *
   * @param payment the reference to confirm it with, unless it is free
   */
  public static OrderCommand closingCommand(
      int event, OrderView openOrder, OrderView laterOrder, String payment) {
    if (laterOrder.state() == OrderState.FAILED) {
      return new FailOrder(event, openOrder.reference());
    }
    if ((laterOrder.payment().isEmpty() && !laterOrder.state().isBooked())
        || OrderPayment.isLate(laterOrder)) {
      return new CancelOrder(event, openOrder.reference());
    }
    return new ConfirmOrder(event, openOrder.reference(), openOrder.isFree() ? "" : payment);
  }

  private Reply submitStep(
      LoadedOrder order, @Nullable RequestKey key, PaymentOrderAccess.Step step)
      throws InterruptedException {
    String reference = order.order().reference();
    Reply reply =
        orderService.submit(
            order.event(), reference, key, target -> step.toCommand(target.number(), reference));
    if (reply.outcome() instanceof Rejected rejection) {
      throw Problem.of(rejection).toException();
    }
    return reply;
  }
}
