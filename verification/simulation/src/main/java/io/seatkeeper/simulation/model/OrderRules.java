package io.seatkeeper.simulation.model;

import static io.seatkeeper.simulation.model.NaiveObject.BOOKED;
import static io.seatkeeper.simulation.model.NaiveObject.FREE;

import io.seatkeeper.core.command.OrderCommand;
import io.seatkeeper.core.command.OrderCommand.CancelOrder;
import io.seatkeeper.core.command.OrderCommand.ConfirmExpiredOrder;
import io.seatkeeper.core.command.OrderCommand.ConfirmOrder;
import io.seatkeeper.core.command.OrderCommand.CorrectOrder;
import io.seatkeeper.core.command.OrderCommand.ExtendReservation;
import io.seatkeeper.core.command.OrderCommand.FailOrder;
import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.OrderCommand.ProlongOrder;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.command.OrderCommand.RecordPaymentAttempt;
import io.seatkeeper.core.command.OrderCommand.RecordRefund;
import io.seatkeeper.core.command.OrderCommand.RecordRefundFailure;
import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.command.OrderCommand.VoidOrder;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.Stamp;
import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.simulation.money.BalanceRules;
import io.seatkeeper.simulation.money.ModelOrders;
import io.seatkeeper.simulation.money.PaymentRules;
import io.seatkeeper.simulation.money.RefundRules;
import io.seatkeeper.simulation.rule.ModelRejection;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Model rules for the life cycle of an order, from opening to refund. */
final class OrderRules implements ModelOrders {
  private static final Comparator<OrderView> BY_DEADLINE =
      Comparator.comparingLong(OrderView::payByLogMillis)
          .thenComparing(OrderView::group)
          .thenComparing(OrderView::reference);

  private final NaiveShard shard;
  private final ReleaseRules releaseRules;
  private final OpenOrderRules openRules;
  final CorrectionRules correctionRules;
  private final OrderAnnotationRules annotationRules;
  private final PaymentRules paymentRules;
  private final RefundRules refundRules;

  OrderRules(NaiveShard shard, ReleaseRules releaseRules, SaleRules saleRules) {
    this.shard = shard;
    this.releaseRules = releaseRules;
    this.openRules = new OpenOrderRules(shard, saleRules);
    this.correctionRules = new CorrectionRules(shard, saleRules, openRules);
    this.annotationRules = new OrderAnnotationRules(shard);
    this.paymentRules = new PaymentRules(this);
    this.refundRules = new RefundRules(this, paymentRules);
  }

  Outcome apply(OrderCommand command) {
    int minVersion =
        switch (command) {
          case ProlongOrder prolong -> 10;
          case OrderCommand.ChangeTicket it -> it.action() == TicketAction.EXPIRE_RETURN ? 24 : 22;
          case ExtendReservation extend -> 21;
          case RecordRefundFailure failure -> 10;
          case OpenOrder openOrder -> OpenOrderRules.requiredVersion(openOrder);
          case OrderCommand.StartPurchase start -> 28;
          case RecordPaymentAttempt _, ConfirmExpiredOrder _ -> 29;
          case OrderCommand.AdvanceOrderLink _ -> 31;
          case CorrectOrder correct -> correct.tickets().isEmpty() ? 9 : 33;
          case OrderCommand.ConvertOrder _ -> 33;
          case OrderCommand.RecordPartPayment _, OrderCommand.RecordProviderRefund _ -> 34;
          case RecordPayment payment -> payment.taken() != 0 ? 9 : payment.evenSecond() ? 5 : 3;
          case RecordRefund refund -> refund.payment().isEmpty() && refund.amount() == 0 ? 3 : 5;
          default -> 3;
        };
    shard.checkFeatureVersion(minVersion);
    return switch (command) {
      case OpenOrder openOrder -> openRules.open(openOrder);
      case OrderCommand.StartPurchase start -> shard.holdRules.startPurchase(start, openRules);
      case ConfirmOrder confirm -> confirm(confirm);
      case FailOrder fail -> fail(fail);
      case CancelOrder cancel -> cancel(cancel);
      case VoidOrder voiding -> voidOrder(voiding);
      case RecordPayment payment -> paymentRules.record(payment);
      case OrderCommand.RecordPartPayment payment -> paymentRules.record(payment);
      case RecordRefund refund -> refundRules.record(refund);
      case OrderCommand.RecordProviderRefund refund -> refundRules.record(refund);
      case CorrectOrder correct -> correct(correct);
      case OrderCommand.ConvertOrder convert -> annotationRules.convert(convert);
      case ProlongOrder prolong -> prolong(prolong);
      case OrderCommand.ChangeTicket ticket -> shard.ticketRules.change(ticket);
      case ExtendReservation extend ->
          new Outcome.OrderConfirmed(
              update(extend, annotationRules::extendReservation).reference(), 0);
      case RecordPaymentAttempt attempt -> recordAttempt(attempt);
      case OrderCommand.AdvanceOrderLink advance -> annotationRules.advanceLink(advance, this);
      case ConfirmExpiredOrder confirmation -> shard.bookingRules.confirmExpired(confirmation);
      case RecordRefundFailure failure -> refundRules.record(failure);
    };
  }

  private Outcome prolong(ProlongOrder command) {
    OrderView updatedOrder = update(command, annotationRules::prolongOrder);
    annotationRules.extendTokenPastOrder(updatedOrder);
    return OpenOrderRules.toOutcome(updatedOrder);
  }

  private Outcome recordAttempt(RecordPaymentAttempt command) {
    PaymentRules.checkText(command.payment(), 1, "payment");
    PaymentRules.checkText(command.method(), 1, "method");
    OrderView order = update(command, OrderAnnotationRules::withAttempt);
    return new Outcome.PaymentRecorded(order.reference(), order.state());
  }

  private <C extends OrderCommand> OrderView update(
      C command, BiFunction<C, OrderView, OrderView> rule) {
    OrderView order = requireOrder(command);
    OrderView next = rule.apply(command, order);
    if (!next.equals(order)) {
      shard.beginChange();
      replace(order, next);
    }
    return next;
  }

  private Outcome confirm(ConfirmOrder command) {
    PaymentRules.checkText(command.payment(), 0, "payment");
    OrderView order = requireOrder(command);
    if (order.state() == OrderState.CONFIRMED || order.state() == OrderState.CAPTURED) {
      checkSamePayment(order.payment(), command.payment(), order);
      return new Outcome.OrderConfirmed(order.reference(), 0);
    }
    checkNotEnded(order, OrderState.OPEN);
    boolean free = order.total() == 0;
    ModelRejection.throwIf(
        free && !command.payment().isEmpty(), Rejection.PAYMENT_NOT_NEEDED, order.reference());
    ModelRejection.throwIf(
        !free && command.payment().isEmpty(), Rejection.PAYMENT_NEEDED, order.reference());

    shard.beginChange();
    for (OrderLine line : order.lines()) {
      NaiveObject object = objectOf(line);
      String previous = object.status;
      if (object.isArea()) {
        AreaRules.bookHeld(
            object, order.token(), order.reference(), order.buyer(), line.quantity());
      } else {
        object.status = BOOKED;
        object.token = 0;
        object.order = order.reference();
      }
      pruneHolds(order);
      shard.recordChange(
          object,
          Change.Reason.BOOKED,
          previous,
          line.quantity(),
          order.token(),
          order.reference());
    }
    transition(order, OrderState.CONFIRMED, command.payment(), "");
    return new Outcome.OrderConfirmed(order.reference(), order.lines().size());
  }

  private Outcome fail(FailOrder command) {
    OrderView order = requireOrder(command);
    if (order.state() != OrderState.FAILED) {
      rejectInStates(order, OrderState.CONFIRMED, OrderState.CAPTURED);
      checkNotEnded(order, OrderState.OPEN);

      shard.beginChange();
      transition(order, OrderState.FAILED, "", "");
    }
    return new Outcome.OrderFailed(order.reference());
  }

  private Outcome cancel(CancelOrder command) {
    OrderView order = requireOrder(command);
    OrderState state = order.state();
    if (state == OrderState.CANCELLED
        || state == OrderState.REFUND_DUE
        || state == OrderState.REFUNDED) {
      return new Outcome.OrderCancelled(order.reference(), state, 0);
    }
    checkNotEnded(order, OrderState.OPEN, OrderState.CONFIRMED, OrderState.CAPTURED);

    shard.beginChange();
    OrderState next = state == OrderState.CAPTURED ? OrderState.REFUND_DUE : OrderState.CANCELLED;
    OrderView updatedOrder = order.withState(OrderState.REFUND_DUE, 0);
    if (next == OrderState.REFUND_DUE
        && BalanceRules.isCorrected(order)
        && BalanceRules.netBalance(updatedOrder) == 0) {
      next = OrderState.REFUNDED;
    }
    int freedCount = releasePlaces(order, Change.Reason.RELEASED);
    return new Outcome.OrderCancelled(order.reference(), end(order, next), freedCount);
  }

  private Outcome correct(CorrectOrder command) {
    CorrectionRules.checkShape(command);
    OrderView order = requireOrder(command);
    CorrectionRules.Correction correction = correctionRules.correct(command, order);

    shard.beginChange();
    for (OrderLine line : correction.returned()) {
      releasePlaces(line, order, Change.Reason.RELEASED);
    }
    for (OrderLine line : correction.taken()) {
      correctionRules.book(line, order);
    }
    OrderView newOrder = paymentRules.afterDeposits(correction.order());
    replace(order, newOrder);
    long left = BalanceRules.netBalance(newOrder);
    return new Outcome.OrderCorrected(
        newOrder.reference(),
        newOrder.state(),
        newOrder.total(),
        BalanceRules.refundDue(newOrder),
        Math.max(0, -left),
        correction.returned().size() + correction.taken().size());
  }

  private Outcome voidOrder(VoidOrder command) {
    OrderView order = requireOrder(command);
    if (order.state() == OrderState.VOIDED) {
      return new Outcome.OrderVoided(order.reference(), 0);
    }
    ModelRejection.throwIf(
        order.state() == OrderState.OPEN, Rejection.ORDER_NOT_CONFIRMED, order.reference());
    rejectInStates(order, OrderState.CAPTURED);
    checkNotEnded(order, OrderState.CONFIRMED);
    ModelRejection.throwIf(order.total() == 0, Rejection.ORDER_STEP_NOT_POSSIBLE, order.state());

    shard.beginChange();
    int freedCount = releasePlaces(order, Change.Reason.RELEASED);
    end(order, OrderState.VOIDED);
    return new Outcome.OrderVoided(order.reference(), freedCount);
  }

  /** The open order that ends next, at this time or before; null when there is none. */
  @Nullable OrderView nextToExpire() {
    OrderView first = null;
    for (OrderView order : shard.orders) {
      boolean ended = order.state() == OrderState.OPEN && order.payByLogMillis() <= shard.now;
      if (ended && (first == null || BY_DEADLINE.compare(order, first) < 0)) {
        first = order;
      }
    }
    return first;
  }

  void expire(OrderView order) {
    releasePlaces(order, Change.Reason.EXPIRED);
    transition(order, OrderState.EXPIRED, "", "");
  }

  private int releasePlaces(OrderView order, Change.Reason reason) {
    int freedCount = 0;
    for (OrderLine line : order.annotations().tickets().withoutOffered(order.lines())) {
      NaiveEvent event = shard.events.get(line.event());
      if (event != null && !WaitingListOfferRules.keepsPlaces(event, order)) {
        releasePlaces(line, order, reason);
        freedCount++;
      }
    }
    return freedCount;
  }

  private void releasePlaces(OrderLine line, OrderView order, Change.Reason reason) {
    NaiveObject object = objectOf(line);
    if (!object.isArea()) {
      releaseRules.setStatus(object, FREE, reason);
      return;
    }
    boolean open = order.state() == OrderState.OPEN;
    AreaRules.releasePlaces(
        object,
        line.quantity(),
        share ->
            open
                ? share.isHold() && share.token == order.token()
                : share.order.equals(order.reference()));
    pruneHolds(order);
    shard.recordChange(
        object,
        reason,
        FREE,
        line.quantity(),
        open ? order.token() : 0,
        open ? "" : order.reference());
  }

  private OrderState end(OrderView order, OrderState next) {
    OrderView ended =
        paymentRules.afterDeposits(order.withPayment(next, shard.wallMillis, order.payment(), ""));
    replace(order, ended);
    return ended.state();
  }

  private void transition(OrderView order, OrderState next, String payment, String refund) {
    replace(order, order.withPayment(next, shard.wallMillis, payment, refund));
  }

  private void replace(OrderView order, OrderView newOrder) {
    shard.replaceOrder(order, newOrder, TicketAction.NONE);
  }

  private void pruneHolds(OrderView order) {
    NaiveToken token = shard.knownToken(order.token());
    if (token != null) {
      token.pruneHolds();
    }
  }

  private NaiveObject objectOf(OrderLine line) {
    NaiveEvent event = shard.events.get(line.event());
    if (event == null) {
      throw new IllegalStateException("the event of an open order is gone");
    }
    return event.objects.get(line.object());
  }

  @Override
  public int featureVersion() {
    return shard.featureVersion;
  }

  @Override
  public long wallMillis() {
    return shard.wallMillis;
  }

  @Override
  public @Nullable Stamp stamp() {
    return shard.stamp();
  }

  @Override
  public OrderView withReceiptNumber(OrderView order) {
    return annotationRules.withReceiptNumber(order);
  }

  @Override
  public int store(OrderView order, OrderView next) {
    shard.beginChange();
    boolean ends = order.state().isBooked() && !next.state().isBooked();
    int freedCount = ends ? releasePlaces(order, Change.Reason.RELEASED) : 0;
    replace(order, next);
    return freedCount;
  }

  @Override
  public OrderView requireOrder(OrderCommand command) {
    return shard.requireOrder(command);
  }

  private static void checkSamePayment(String expected, String actual, OrderView order) {
    ModelRejection.throwIf(!expected.equals(actual), Rejection.PAYMENT_DIFFERS, order.reference());
  }

  private static void rejectInStates(OrderView order, OrderState... others) {
    ModelRejection.throwIf(
        List.of(others).contains(order.state()), Rejection.ORDER_STEP_NOT_POSSIBLE, order.state());
  }

  private static void checkNotEnded(OrderView order, OrderState... alive) {
    ModelRejection.throwIf(
        !List.of(alive).contains(order.state()), Rejection.ORDER_ENDED, order.state());
  }
}
