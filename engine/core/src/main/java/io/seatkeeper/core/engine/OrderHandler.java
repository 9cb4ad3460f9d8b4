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
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.command.OrderCommand.RecordPaymentAttempt;
import io.seatkeeper.core.command.OrderCommand.RecordRefund;
import io.seatkeeper.core.command.OrderCommand.RecordRefundFailure;
import io.seatkeeper.core.command.OrderCommand.StartPurchase;
import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.command.OrderCommand.VoidOrder;
import io.seatkeeper.core.issuing.OrderConversion;
import io.seatkeeper.core.order.OrderLedger.Refund;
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
import io.seatkeeper.core.state.OrderAccounting;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardState;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.List;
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
      case RecordPayment payment -> checkPayment(payment, order);
      case RecordRefund refund -> checkRefund(refund, order);
      case CorrectOrder correct -> corrections.check(correct, order);
      case ConvertOrder convert -> TicketHandler.check(convert, order);
      case ChangeTicket ticket -> tickets.check(ticket, order);
      case ProlongOrder prolong -> prolonging.check(prolong, order);
      case RecordPaymentAttempt attempt -> attempts.check(attempt, order);
      case ConfirmExpiredOrder confirmation -> attempts.checkLate(confirmation, order);
      case ExtendReservation extend -> prolonging.check(extend, order);
      case AdvanceOrderLink advance ->
          advance.link().supersedes(order.link()) ? null : new OrderConfirmed(order.reference(), 0);
      case RecordRefundFailure failure -> checkRefundFailure(failure, order);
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
        OrderState next = OrderAccounting.stateAfterRelease(order);
        yield new OrderCancelled(reference, next, transitions.releasePlaces(order, next));
      }
      case VoidOrder voiding ->
          new OrderVoided(reference, transitions.releasePlaces(order, OrderState.VOIDED));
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
      case RecordRefundFailure failure -> {
        OrderView result = OrderAccounting.failRefund(order, failure.refund(), state.wallMillis());
        transitions.storeAndPublish(result);
        yield new RefundFailureRecorded(reference, result.state());
      }
      case RecordPayment payment when isExtraPayment(payment, order) -> {
        long now = state.wallMillis();
        transitions.storeAndPublish(
            countsTowardsTotal(payment, order)
                ? OrderAccounting.addPayment(order, payment.payment(), payment.taken(), now)
                : order.withLedger(order.ledger().with(payment.payment()), now));
        yield new PaymentRecorded(reference, order.state());
      }
      case RecordPayment payment when order.state() == OrderState.CONFIRMED -> {
        transitions.capture(withCapturedAmount(payment, order), payment.payment());
        yield new PaymentRecorded(reference, OrderState.CAPTURED);
      }
      case RecordPayment payment -> {
        transitions.setState(
            withCapturedAmount(payment, order), OrderState.REFUND_DUE, payment.payment(), "");
        yield new PaymentRecorded(reference, OrderState.REFUND_DUE);
      }
      case RecordRefund refund -> {
        applyRefund(refund, order);
        yield new RefundRecorded(reference);
      }
      case OpenOrder _, StartPurchase _ ->
          throw new IllegalStateException("it has its own handler");
    };
  }

  private void applyRefund(RecordRefund command, OrderView order) {
    String payment = paymentOf(command, order);
    long amountDue = order.refundDueOf(payment);
    long amount = command.amount() == 0 ? amountDue : command.amount();
    if (payment.equals(order.payment()) && amount == amountDue && !order.isCorrected()) {
      transitions.setState(order, OrderState.REFUNDED, payment, command.refund());
    } else {
      Refund refund = new Refund(command.refund(), payment, amount);
      transitions.storeAndPublish(OrderAccounting.addRefund(order, refund, state.wallMillis()));
    }
  }

  /** The payment that a refund returns; empty when nothing is due. */
  private static String paymentOf(RecordRefund command, OrderView order) {
    List<String> payments = order.paymentsToRefund();
    return !command.payment().isEmpty() || payments.isEmpty()
        ? command.payment()
        : payments.getFirst();
  }

  private boolean isExtraPayment(RecordPayment command, OrderView order) {
    return !order.payment().isEmpty()
        && !order.payment().equals(command.payment())
        && !isCapture(command, order);
  }

  /**
   * Whether it is the order's own payment under another reference: many providers give a capture a
   * different one than its authorisation. An uncaptured order has no duplicate payment.
   */
  private boolean isCapture(RecordPayment command, OrderView order) {
    return VersionedFeature.CAPTURING.isEnabledAt(state.featureVersion())
        && command.evenSecond()
        && !order.wasCaptured()
        && order.extraPaymentAmount(command.payment()) == 0
        && matchesPrice(command, order);
  }

  /**
   * Whether an amount can be the order's own payment. The buyer of an order that was corrected
   * before it was paid may have sent the earlier total.
   */
  private static boolean matchesPrice(RecordPayment command, OrderView order) {
    return command.taken() == 0
        || command.taken() == order.charged()
        || (order.isCorrected() && !order.wasCaptured());
  }

  private static OrderView withCapturedAmount(RecordPayment command, OrderView order) {
    return order.isCorrected() && command.taken() > 0
        ? OrderAccounting.withCharge(order, command.taken())
        : order;
  }

  /** Whether an additional payment counts towards the total of an already captured order. */
  private static boolean countsTowardsTotal(RecordPayment command, OrderView order) {
    return command.taken() > 0
        && switch (order.state()) {
          case CAPTURED, REFUND_DUE, REFUNDED -> true;
          case OPEN, CONFIRMED, FAILED, EXPIRED, CANCELLED, VOIDED -> false;
        };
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

  private @Nullable Outcome checkPayment(RecordPayment command, OrderView order) {
    if (order.isFree()) {
      return new Rejected(Rejection.PAYMENT_NOT_NEEDED, order.reference());
    }
    if (order.state() == OrderState.OPEN) {
      return new Rejected(Rejection.ORDER_NOT_CONFIRMED, order.reference());
    }
    if (isExtraPayment(command, order)) {
      if (!command.evenSecond()) {
        return new Rejected(Rejection.PAYMENT_DIFFERS, order.reference());
      }
      return checkExtraPayment(command, order);
    }
    if (!matchesPrice(command, order)) {
      return new Rejected(Rejection.PAYMENT_DIFFERS, order.reference());
    }
    return switch (order.state()) {
      case CAPTURED, REFUND_DUE, REFUNDED -> new PaymentRecorded(order.reference(), order.state());
      case OPEN, CONFIRMED, FAILED, EXPIRED, CANCELLED, VOIDED -> null;
    };
  }

  private static @Nullable Outcome checkExtraPayment(RecordPayment command, OrderView order) {
    long knownAmount = order.extraPaymentAmount(command.payment());
    if (knownAmount > 0) {
      return command.taken() == 0 || command.taken() == knownAmount
          ? new PaymentRecorded(order.reference(), order.state())
          : new Rejected(Rejection.PAYMENT_DIFFERS, order.reference());
    }
    if (!matchesPrice(command, order) && !countsTowardsTotal(command, order)) {
      return new Rejected(Rejection.ORDER_STEP_NOT_POSSIBLE, order.state().name());
    }
    Rejected rejection = checkLedgerLimit(order.ledger().secondPayments());
    return rejection == null ? checkLedgerLimit(order.corrections().payments()) : rejection;
  }

  private static @Nullable Outcome checkRefund(RecordRefund command, OrderView order) {
    if (order.annotations().failedRefunds().contains(command.refund())) {
      return new RefundRecorded(order.reference());
    }
    for (Refund refund : order.refunds()) {
      boolean same = command.payment().isEmpty() || command.payment().equals(refund.payment());
      if (same && refund.refund().equals(command.refund())) {
        return command.amount() == 0 || command.amount() == refund.amount()
            ? new RefundRecorded(order.reference())
            : new Rejected(Rejection.PAYMENT_DIFFERS, order.reference());
      }
    }
    long amountDue = order.refundDueOf(paymentOf(command, order));
    if (amountDue == 0) {
      boolean returned = order.state() == OrderState.REFUNDED;
      return new Rejected(
          returned ? Rejection.PAYMENT_DIFFERS : Rejection.REFUND_NOT_DUE, order.reference());
    }
    return command.amount() > amountDue
        ? new Rejected(Rejection.REFUND_TOO_LARGE, order.reference())
        : checkLedgerLimit(order.ledger().refunds());
  }

  private static @Nullable Rejected checkLedgerLimit(List<?> entries) {
    return entries.size() < Limits.LEDGER_ENTRIES
        ? null
        : new Rejected(Rejection.TOO_MUCH_STATE, "payments of an order");
  }

  /**
   * An unrecorded refund may fail while a refund is due: the report of its success may still
   * arrive, and must then be ignored.
   */
  private static @Nullable Outcome checkRefundFailure(
      RecordRefundFailure command, OrderView order) {
    if (order.annotations().failedRefunds().contains(command.refund())) {
      return new RefundFailureRecorded(order.reference(), order.state());
    }
    boolean known =
        order.refunds().stream().anyMatch(refund -> refund.refund().equals(command.refund()));
    if (!known && order.refundDue() == 0) {
      return new Rejected(Rejection.REFUND_NOT_DUE, order.reference());
    }
    return order.annotations().failedRefunds().size() < Limits.LEDGER_ENTRIES
        ? null
        : new Rejected(Rejection.TOO_MUCH_STATE, "refunds of an order");
  }
}
