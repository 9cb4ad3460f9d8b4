package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.OrderCommand;
import io.seatkeeper.core.command.OrderCommand.AdvanceOrderLink;
import io.seatkeeper.core.command.OrderCommand.CancelOrder;
import io.seatkeeper.core.command.OrderCommand.ChangeTicket;
import io.seatkeeper.core.command.OrderCommand.ConfirmExpiredOrder;
import io.seatkeeper.core.command.OrderCommand.ConfirmOrder;
import io.seatkeeper.core.command.OrderCommand.ConvertOrder;
import io.seatkeeper.core.command.OrderCommand.CorrectOrder;
import io.seatkeeper.core.command.OrderCommand.ExtendReservation;
import io.seatkeeper.core.command.OrderCommand.FailOrder;
import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.OrderCommand.ProlongOrder;
import io.seatkeeper.core.command.OrderCommand.RecordPartPayment;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.command.OrderCommand.RecordPaymentAttempt;
import io.seatkeeper.core.command.OrderCommand.RecordProviderRefund;
import io.seatkeeper.core.command.OrderCommand.RecordRefund;
import io.seatkeeper.core.command.OrderCommand.RecordRefundFailure;
import io.seatkeeper.core.command.OrderCommand.StartPurchase;
import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.command.OrderCommand.VoidOrder;
import io.seatkeeper.core.issuing.OrderConversion;
import io.seatkeeper.core.ledger.OrderAccounting;
import io.seatkeeper.core.ledger.PaymentCommands;
import io.seatkeeper.core.ledger.PaymentRecords;
import io.seatkeeper.core.ledger.RefundCommands;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.OrderCancelled;
import io.seatkeeper.core.outcome.Outcome.OrderConfirmed;
import io.seatkeeper.core.outcome.Outcome.OrderFailed;
import io.seatkeeper.core.outcome.Outcome.OrderVoided;
import io.seatkeeper.core.outcome.Outcome.PaymentRecorded;
import io.seatkeeper.core.outcome.Outcome.RefundFailureRecorded;
import io.seatkeeper.core.outcome.Outcome.RefundRecorded;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventState;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardState;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Moves orders from one state to the next. A repeated step returns its earlier outcome unless it
 * has been undone since.
 *
 * <p>A fenced event sells nothing, so its orders are neither opened nor confirmed. Payments and
 * refunds are still recorded, and the event's objects stay unchanged. They are also recorded for
 * deleted events, which have no open orders.
 */
final class OrderHandler implements Handler<OrderCommand> {
  private final ShardState state;
  private final SelectionCheck selectionCheck;
  private final CorrectionHandler corrections;
  private final ProlongOrderHandler prolonging;
  private final OrderTransitions transitions;
  private final TicketHandler tickets;
  private final PaymentAttemptHandler attempts;

  OrderHandler(
      ShardState state,
      SelectionCheck selectionCheck,
      CorrectionHandler corrections,
      TicketHandler tickets,
      PaymentAttemptHandler attempts,
      OrderTransitions transitions) {
    this.tickets = tickets;
    this.state = state;
    this.selectionCheck = selectionCheck;
    this.corrections = corrections;
    this.transitions = transitions;
    this.attempts = attempts;
    this.prolonging = new ProlongOrderHandler(state, selectionCheck, transitions);
  }

  @Override
  public @Nullable Outcome check(OrderCommand command) {
    Rejected rejection = selectionCheck.checkFeature(requiredFeature(command));
    if (rejection == null) {
      rejection = checkShape(command);
    }
    if (rejection == null) {
      rejection = selectionCheck.checkPresent(command.event());
    }
    if (rejection != null) {
      return rejection;
    }
    OrderView order = findOrder(command);
    if (order == null) {
      return new Rejected(Rejection.ORDER_UNKNOWN, command.order());
    }
    return switch (command) {
      case ConfirmOrder confirm -> checkConfirm(confirm, order);
      case FailOrder fail -> checkFail(order);
      case CancelOrder cancel -> checkCancel(order);
      case VoidOrder voiding -> checkVoid(order);
      case RecordPayment payment -> payments().check(payment, order);
      case RecordPartPayment payment -> payments().check(payment, order);
      case RecordRefund refund -> refunds().check(refund, order);
      case RecordProviderRefund refund -> refunds().check(refund, order);
      case CorrectOrder correct -> corrections.check(correct, order);
      case ConvertOrder convert -> TicketHandler.check(convert, order);
      case ChangeTicket ticket -> tickets.check(ticket, order);
      case ProlongOrder prolong -> prolonging.check(prolong, order);
      case RecordPaymentAttempt attempt -> attempts.check(attempt, order);
      case ConfirmExpiredOrder confirmation -> attempts.checkLate(confirmation, order);
      case ExtendReservation extend -> prolonging.check(extend, order);
      case AdvanceOrderLink advance ->
          advance.link().supersedes(order.link()) ? null : new OrderConfirmed(order.reference(), 0);
      case RecordRefundFailure failure -> refunds().check(failure, order);
      case OpenOrder _, StartPurchase _ ->
          throw new IllegalStateException("it has its own handler");
    };
  }

  private static VersionedFeature requiredFeature(OrderCommand command) {
    return switch (command) {
      case ProlongOrder prolong -> VersionedFeature.ORDER_ANNOTATIONS;
      case ChangeTicket ticket ->
          ticket.action() == TicketAction.EXPIRE_RETURN
              ? VersionedFeature.RETURN_CLAIMS
              : VersionedFeature.RESALE;
      case ExtendReservation extend -> VersionedFeature.RESERVATION_EXTENSIONS;
      case RecordRefundFailure failure -> VersionedFeature.ORDER_ANNOTATIONS;
      case RecordPaymentAttempt _, ConfirmExpiredOrder _ -> VersionedFeature.PAYMENT_ATTEMPTS;
      case AdvanceOrderLink _ -> VersionedFeature.ORDER_REISSUES;
      case CorrectOrder correct ->
          correct.tickets().isEmpty() ? VersionedFeature.CORRECTING : VersionedFeature.ISSUED_FACTS;
      case ConvertOrder _ -> VersionedFeature.ISSUED_FACTS;
      case RecordPartPayment _, RecordProviderRefund _ -> VersionedFeature.LEDGER;
      case RecordPayment payment when payment.taken() != 0 -> VersionedFeature.CORRECTING;
      case RecordPayment payment when payment.evenSecond() -> VersionedFeature.ORDER_LEDGERS;
      case RecordRefund refund when refund.isPartial() -> VersionedFeature.ORDER_LEDGERS;
      default -> VersionedFeature.SELLING;
    };
  }

  @Override
  public Outcome apply(OrderCommand command) {
    OrderView order = Objects.requireNonNull(findOrder(command));
    String reference = order.reference();
    return switch (command) {
      case ConfirmOrder confirm ->
          new OrderConfirmed(reference, transitions.book(order, confirm.payment()));
      case FailOrder fail -> {
        transitions.setState(order, OrderState.FAILED, order.payment(), "");
        yield new OrderFailed(reference);
      }
      case CancelOrder cancel -> {
        OrderView next = ended(order, OrderAccounting.stateAfterRelease(order));
        yield new OrderCancelled(reference, next.state(), transitions.end(order, next));
      }
      case VoidOrder voiding ->
          new OrderVoided(reference, transitions.end(order, ended(order, OrderState.VOIDED)));
      case CorrectOrder correct -> corrections.apply(correct, order);
      case ConvertOrder convert -> {
        state.orders().put(OrderConversion.convert(convert, order));
        yield new OrderConfirmed(reference, 0);
      }
      case ChangeTicket ticket -> tickets.apply(ticket, order);
      case ProlongOrder prolong -> prolonging.apply(prolong, order);
      case RecordPaymentAttempt attempt -> attempts.apply(attempt, order);
      case ConfirmExpiredOrder _ -> attempts.confirmLate(order);
      case ExtendReservation extend -> prolonging.apply(extend, order);
      case AdvanceOrderLink advance -> tickets.apply(advance, order);
      case RecordPayment payment -> paymentRecorded(payments().apply(payment, order));
      case RecordPartPayment payment -> paymentRecorded(payments().apply(payment, order));
      case RecordRefund refund -> refundRecorded(order, refunds().apply(refund, order));
      case RecordProviderRefund refund -> refundRecorded(order, refunds().apply(refund, order));
      case RecordRefundFailure failure -> {
        OrderView next = refunds().apply(failure, order);
        transitions.storeAndPublish(next);
        yield new RefundFailureRecorded(reference, next.state());
      }
      case OpenOrder _, StartPurchase _ ->
          throw new IllegalStateException("it has its own handler");
    };
  }

  private PaymentCommands payments() {
    return new PaymentCommands(state.featureVersion(), state.wallMillis(), transitions.stamp());
  }

  private RefundCommands refunds() {
    return new RefundCommands(state.featureVersion(), state.wallMillis(), transitions.stamp());
  }

  private Outcome paymentRecorded(OrderView next) {
    transitions.storeAndPublish(next);
    return new PaymentRecorded(next.reference(), next.state());
  }

  /** A provider's refund may have ended the order. */
  private Outcome refundRecorded(OrderView order, OrderView next) {
    if (order.state().isBooked() && !next.state().isBooked()) {
      return new OrderCancelled(order.reference(), next.state(), transitions.end(order, next));
    }
    transitions.storeAndPublish(next);
    return new RefundRecorded(order.reference());
  }

  /** A reservation's deposits become due for refund when it ends. */
  private OrderView ended(OrderView order, OrderState next) {
    return PaymentRecords.countDeposits(
        order.withPayment(next, state.wallMillis(), order.payment(), ""));
  }

  private static @Nullable Rejected checkShape(OrderCommand command) {
    return switch (command) {
      case ConfirmOrder confirm -> checkReference(confirm.payment(), true, "payment");
      case RecordPayment payment -> {
        Rejected rejection = checkReference(payment.payment(), false, "payment");
        boolean possible = payment.taken() >= 0 && payment.taken() <= Limits.AMOUNT;
        yield rejection == null && !possible
            ? new Rejected(Rejection.MALFORMED_COMMAND, "taken")
            : rejection;
      }
      case RecordPartPayment payment -> checkMovement(payment.payment(), payment.amount());
      case RecordProviderRefund refund -> {
        Rejected rejection = checkReference(refund.refund(), false, "refund");
        yield rejection == null ? checkMovement(refund.payment(), refund.amount()) : rejection;
      }
      case CorrectOrder correct -> CorrectionHandler.checkShape(correct);
      case RecordRefundFailure failure -> checkReference(failure.refund(), false, "refund");
      case ChangeTicket ticket -> TicketHandler.checkShape(ticket);
      case AdvanceOrderLink advance -> TicketHandler.checkShape(advance);
      case ProlongOrder prolong -> null;
      case ExtendReservation extend -> null;
      case RecordRefund refund -> {
        Rejected rejected = checkReference(refund.refund(), false, "refund");
        rejected = rejected == null ? checkReference(refund.payment(), true, "payment") : rejected;
        yield rejected == null && refund.amount() < 0
            ? new Rejected(Rejection.MALFORMED_COMMAND, "amount")
            : rejected;
      }
      case OpenOrder _, StartPurchase _, ConvertOrder _ -> null;
      case RecordPaymentAttempt attempt -> {
        Rejected rejection = checkReference(attempt.payment(), false, "payment");
        yield rejection == null ? checkReference(attempt.method(), false, "method") : rejection;
      }
      case ConfirmExpiredOrder confirmation ->
          confirmation.codeLimit() < 0
              ? new Rejected(Rejection.MALFORMED_COMMAND, "codeLimit")
              : null;
      case FailOrder fail -> null;
      case CancelOrder cancel -> null;
      case VoidOrder voiding -> null;
    };
  }

  private static @Nullable Rejected checkMovement(String payment, long amount) {
    Rejected rejection = checkReference(payment, false, "payment");
    return rejection == null && (amount < 1 || amount > Limits.AMOUNT)
        ? new Rejected(Rejection.MALFORMED_COMMAND, "amount")
        : rejection;
  }

  private static @Nullable Rejected checkReference(
      String text, boolean mayBeEmpty, String subject) {
    return text.length() > Limits.PAYMENT_CHARACTERS || (text.isEmpty() && !mayBeEmpty)
        ? new Rejected(Rejection.MALFORMED_COMMAND, subject)
        : null;
  }

  private @Nullable OrderView findOrder(OrderCommand command) {
    String group = Objects.requireNonNull(state.event(command.event())).group();
    OrderView order = state.orders().find(group, command.order());
    return order != null && order.hasEvent(command.event()) ? order : null;
  }

  private @Nullable Outcome checkConfirm(ConfirmOrder command, OrderView order) {
    if (order.state().isBooked()) {
      return order.payment().equals(command.payment())
          ? new OrderConfirmed(order.reference(), 0)
          : new Rejected(Rejection.PAYMENT_DIFFERS, order.reference());
    }
    if (order.state() != OrderState.OPEN) {
      return new Rejected(Rejection.ORDER_ENDED, order.state().name());
    }
    for (int number : order.events()) {
      EventState event = selectionCheck.checkedEvent(number);
      if (event.isFenced()) {
        return new Rejected(Rejection.EVENT_FENCED, event.key());
      }
    }
    if (order.isFree() == command.payment().isEmpty()) {
      return null;
    }
    return order.isFree()
        ? new Rejected(Rejection.PAYMENT_NOT_NEEDED, order.reference())
        : new Rejected(Rejection.PAYMENT_NEEDED, order.reference());
  }

  private static @Nullable Outcome checkFail(OrderView order) {
    return switch (order.state()) {
      case OPEN -> null;
      case FAILED -> new OrderFailed(order.reference());
      case CONFIRMED, CAPTURED ->
          new Rejected(Rejection.ORDER_STEP_NOT_POSSIBLE, order.state().name());
      case EXPIRED, CANCELLED, VOIDED, REFUND_DUE, REFUNDED ->
          new Rejected(Rejection.ORDER_ENDED, order.state().name());
    };
  }

  private static @Nullable Outcome checkCancel(OrderView order) {
    return switch (order.state()) {
      case OPEN, CONFIRMED, CAPTURED -> null;
      case CANCELLED, REFUND_DUE, REFUNDED ->
          new OrderCancelled(order.reference(), order.state(), 0);
      case FAILED, EXPIRED, VOIDED -> new Rejected(Rejection.ORDER_ENDED, order.state().name());
    };
  }

  private static @Nullable Outcome checkVoid(OrderView order) {
    return switch (order.state()) {
      case CONFIRMED ->
          order.isFree()
              ? new Rejected(Rejection.ORDER_STEP_NOT_POSSIBLE, order.state().name())
              : null;
      case VOIDED -> new OrderVoided(order.reference(), 0);
      case OPEN -> new Rejected(Rejection.ORDER_NOT_CONFIRMED, order.reference());
      case CAPTURED -> new Rejected(Rejection.ORDER_STEP_NOT_POSSIBLE, order.state().name());
      case FAILED, EXPIRED, CANCELLED, REFUND_DUE, REFUNDED ->
          new Rejected(Rejection.ORDER_ENDED, order.state().name());
    };
  }
}
