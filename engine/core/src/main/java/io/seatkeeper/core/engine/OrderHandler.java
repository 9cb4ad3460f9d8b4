package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.OrderCommand;
import io.seatkeeper.core.command.OrderCommand.CancelOrder;
import io.seatkeeper.core.command.OrderCommand.ChangeTicket;
import io.seatkeeper.core.command.OrderCommand.ConfirmOrder;
import io.seatkeeper.core.command.OrderCommand.CorrectOrder;
import io.seatkeeper.core.command.OrderCommand.ExtendReservation;
import io.seatkeeper.core.command.OrderCommand.FailOrder;
import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.OrderCommand.ProlongOrder;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.command.OrderCommand.RecordRefund;
import io.seatkeeper.core.command.OrderCommand.RecordRefundFailure;
import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.command.OrderCommand.VoidOrder;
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
import io.seatkeeper.core.outcome.Outcome.Refused;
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
  private final OpenOrderHandler open;
  private final CorrectionHandler corrections;
  private final ProlongOrderHandler prolonging;
  private final OrderTransitions transfers;
  private final TicketHandler tickets;

  OrderHandler(
      ShardState state,
      SelectionCheck selectionCheck,
      OpenOrderHandler open,
      CorrectionHandler corrections,
      TicketHandler tickets,
      OrderTransitions transfers) {
    this.tickets = tickets;
    this.state = state;
    this.selectionCheck = selectionCheck;
    this.open = open;
    this.corrections = corrections;
    this.transfers = transfers;
    this.prolonging = new ProlongOrderHandler(state, selectionCheck, transfers);
  }

  @Override
  public @Nullable Outcome check(OrderCommand command) {
    if (command instanceof OpenOrder opening) {
      return open.check(opening);
    }
    Refused refused = selectionCheck.behaviour(needed(command));
    if (refused == null) {
      refused = shape(command);
    }
    if (refused == null) {
      refused = selectionCheck.isThere(command.event());
    }
    if (refused != null) {
      return refused;
    }
    OrderView order = find(command);
    if (order == null) {
      return new Refused(Rejection.ORDER_UNKNOWN, command.order());
    }
    return switch (command) {
      case ConfirmOrder confirm -> confirm(confirm, order);
      case FailOrder fail -> fail(order);
      case CancelOrder cancel -> cancel(order);
      case VoidOrder giveUp -> giveUp(order);
      case RecordPayment payment -> payment(payment, order);
      case RecordRefund refund -> refund(refund, order);
      case CorrectOrder correct -> corrections.check(correct, order);
      case ChangeTicket ticket -> tickets.check(ticket, order);
      case ProlongOrder prolong -> prolonging.check(prolong, order);
      case ExtendReservation extend -> prolonging.check(extend, order);
      case RecordRefundFailure failure -> refundFailure(failure, order);
      case OpenOrder opening -> throw new IllegalStateException("it was checked by its own");
    };
  }

  private static VersionedFeature needed(OrderCommand command) {
    return switch (command) {
      case ProlongOrder prolong -> VersionedFeature.MARKING;
      case ChangeTicket ticket ->
          ticket.action() == TicketAction.EXPIRE_RETURN
              ? VersionedFeature.RETURN_CLAIMS
              : VersionedFeature.RESALE;
      case ExtendReservation extend -> VersionedFeature.RESERVATION_EXTENSIONS;
      case RecordRefundFailure failure -> VersionedFeature.MARKING;
      case CorrectOrder correct -> VersionedFeature.CORRECTING;
      case RecordPayment payment when payment.taken() != 0 -> VersionedFeature.CORRECTING;
      case RecordPayment payment when payment.evenSecond() -> VersionedFeature.MONEY;
      case RecordRefund refund when refund.isOfPart() -> VersionedFeature.MONEY;
      default -> VersionedFeature.SELLING;
    };
  }

  @Override
  public Outcome carryOut(OrderCommand command) {
    if (command instanceof OpenOrder opening) {
      return open.carryOut(opening);
    }
    OrderView order = Objects.requireNonNull(find(command));
    String reference = order.reference();
    return switch (command) {
      case ConfirmOrder confirm ->
          new OrderConfirmed(reference, transfers.book(order, confirm.payment()));
      case FailOrder fail -> {
        transfers.turn(order, OrderState.FAILED, order.payment(), "");
        yield new OrderFailed(reference);
      }
      case CancelOrder cancel -> {
        OrderState next = OrderAccounting.stateAfterRelease(order);
        yield new OrderCancelled(reference, next, transfers.free(order, next));
      }
      case VoidOrder giveUp -> new OrderVoided(reference, transfers.free(order, OrderState.VOIDED));
      case CorrectOrder correct -> corrections.carryOut(correct, order);
      case ChangeTicket ticket -> tickets.carryOut(ticket, order);
      case ProlongOrder prolong -> prolonging.carryOut(prolong, order);
      case ExtendReservation extend -> prolonging.carryOut(extend, order);
      case RecordRefundFailure failure -> {
        OrderView due = OrderAccounting.failRefund(order, failure.refund(), state.wallMillis());
        transfers.put(due);
        yield new RefundFailureRecorded(reference, due.state());
      }
      case RecordPayment payment when isSecond(payment, order) -> {
        long now = state.wallMillis();
        transfers.put(
            isCounted(payment, order)
                ? OrderAccounting.addPayment(order, payment.payment(), payment.taken(), now)
                : order.with(order.ledger().with(payment.payment()), now));
        yield new PaymentRecorded(reference, order.state());
      }
      case RecordPayment payment when order.state() == OrderState.CONFIRMED -> {
        transfers.capture(charging(payment, order), payment.payment());
        yield new PaymentRecorded(reference, OrderState.CAPTURED);
      }
      case RecordPayment payment -> {
        transfers.turn(charging(payment, order), OrderState.REFUND_DUE, payment.payment(), "");
        yield new PaymentRecorded(reference, OrderState.REFUND_DUE);
      }
      case RecordRefund refund -> {
        carryOut(refund, order);
        yield new RefundRecorded(reference);
      }
      case OpenOrder opening -> throw new IllegalStateException("it was carried out by its own");
    };
  }

  private void carryOut(RecordRefund command, OrderView order) {
    String payment = paymentOf(command, order);
    long due = order.dueOf(payment);
    long amount = command.amount() == 0 ? due : command.amount();
    if (payment.equals(order.payment()) && amount == due && !order.isCorrected()) {
      transfers.turn(order, OrderState.REFUNDED, payment, command.refund());
    } else {
      Refund returned = new Refund(command.refund(), payment, amount);
      transfers.put(OrderAccounting.addRefund(order, returned, state.wallMillis()));
    }
  }

  /** The payment that a refund returns; empty when nothing is due. */
  private static String paymentOf(RecordRefund command, OrderView order) {
    List<String> due = order.paymentsDue();
    return !command.payment().isEmpty() || due.isEmpty() ? command.payment() : due.getFirst();
  }

  private boolean isSecond(RecordPayment command, OrderView order) {
    return !order.payment().isEmpty()
        && !order.payment().equals(command.payment())
        && !isCapture(command, order);
  }

  /**
   * Whether it is the order's own payment under another reference: many providers give a capture a
   * different one than its authorisation. An uncaptured order has no duplicate payment.
   */
  private boolean isCapture(RecordPayment command, OrderView order) {
    return VersionedFeature.CAPTURING.isIn(state.behaviourVersion())
        && command.evenSecond()
        && !order.isTaken()
        && order.taken(command.payment()) == 0
        && isOfPrice(command, order);
  }

  /**
   * Whether an amount can be the order's own payment. The buyer of an order that was corrected
   * before it was paid may have sent the earlier total.
   */
  private static boolean isOfPrice(RecordPayment command, OrderView order) {
    return command.taken() == 0
        || command.taken() == order.charged()
        || (order.isCorrected() && !order.isTaken());
  }

  private static OrderView charging(RecordPayment command, OrderView order) {
    return order.isCorrected() && command.taken() > 0
        ? OrderAccounting.withCharge(order, command.taken())
        : order;
  }

  /** Whether an additional payment counts towards the total of an already captured order. */
  private static boolean isCounted(RecordPayment command, OrderView order) {
    return command.taken() > 0
        && switch (order.state()) {
          case CAPTURED, REFUND_DUE, REFUNDED -> true;
          case OPEN, CONFIRMED, FAILED, EXPIRED, CANCELLED, VOIDED -> false;
        };
  }

  private static @Nullable Refused shape(OrderCommand command) {
    return switch (command) {
      case ConfirmOrder confirm -> text(confirm.payment(), true, "payment");
      case RecordPayment payment -> {
        Refused refused = text(payment.payment(), false, "payment");
        boolean possible = payment.taken() >= 0 && payment.taken() <= Limits.AMOUNT;
        yield refused == null && !possible
            ? new Refused(Rejection.MALFORMED_COMMAND, "taken")
            : refused;
      }
      case CorrectOrder correct -> CorrectionHandler.shape(correct);
      case RecordRefundFailure failure -> text(failure.refund(), false, "refund");
      case ChangeTicket ticket -> TicketHandler.shape(ticket);
      case ProlongOrder prolong -> null;
      case ExtendReservation extend -> null;
      case RecordRefund refund -> {
        Refused refused = text(refund.refund(), false, "refund");
        refused = refused == null ? text(refund.payment(), true, "payment") : refused;
        yield refused == null && refund.amount() < 0
            ? new Refused(Rejection.MALFORMED_COMMAND, "amount")
            : refused;
      }
      case OpenOrder opening -> null;
      case FailOrder fail -> null;
      case CancelOrder cancel -> null;
      case VoidOrder giveUp -> null;
    };
  }

  private static @Nullable Refused text(String text, boolean mayBeEmpty, String what) {
    return text.length() > Limits.PAYMENT_CHARACTERS || (text.isEmpty() && !mayBeEmpty)
        ? new Refused(Rejection.MALFORMED_COMMAND, what)
        : null;
  }

  private @Nullable OrderView find(OrderCommand command) {
    String group = Objects.requireNonNull(state.event(command.event())).group();
    OrderView order = state.orders().find(group, command.order());
    return order != null && order.isIn(command.event()) ? order : null;
  }

  private @Nullable Outcome confirm(ConfirmOrder command, OrderView order) {
    if (order.state().isBooked()) {
      return order.payment().equals(command.payment())
          ? new OrderConfirmed(order.reference(), 0)
          : new Refused(Rejection.PAYMENT_DIFFERS, order.reference());
    }
    if (order.state() != OrderState.OPEN) {
      return new Refused(Rejection.ORDER_ENDED, order.state().name());
    }
    for (int number : order.events()) {
      EventState event = selectionCheck.event(number);
      if (event.isFenced()) {
        return new Refused(Rejection.EVENT_FENCED, event.key());
      }
    }
    if (order.isFree() == command.payment().isEmpty()) {
      return null;
    }
    return order.isFree()
        ? new Refused(Rejection.PAYMENT_NOT_NEEDED, order.reference())
        : new Refused(Rejection.PAYMENT_NEEDED, order.reference());
  }

  private static @Nullable Outcome fail(OrderView order) {
    return switch (order.state()) {
      case OPEN -> null;
      case FAILED -> new OrderFailed(order.reference());
      case CONFIRMED, CAPTURED ->
          new Refused(Rejection.ORDER_STEP_NOT_POSSIBLE, order.state().name());
      case EXPIRED, CANCELLED, VOIDED, REFUND_DUE, REFUNDED ->
          new Refused(Rejection.ORDER_ENDED, order.state().name());
    };
  }

  private static @Nullable Outcome cancel(OrderView order) {
    return switch (order.state()) {
      case OPEN, CONFIRMED, CAPTURED -> null;
      case CANCELLED, REFUND_DUE, REFUNDED ->
          new OrderCancelled(order.reference(), order.state(), 0);
      case FAILED, EXPIRED, VOIDED -> new Refused(Rejection.ORDER_ENDED, order.state().name());
    };
  }

  private static @Nullable Outcome giveUp(OrderView order) {
    return switch (order.state()) {
      case CONFIRMED ->
          order.isFree()
              ? new Refused(Rejection.ORDER_STEP_NOT_POSSIBLE, order.state().name())
              : null;
      case VOIDED -> new OrderVoided(order.reference(), 0);
      case OPEN -> new Refused(Rejection.ORDER_NOT_CONFIRMED, order.reference());
      case CAPTURED -> new Refused(Rejection.ORDER_STEP_NOT_POSSIBLE, order.state().name());
      case FAILED, EXPIRED, CANCELLED, REFUND_DUE, REFUNDED ->
          new Refused(Rejection.ORDER_ENDED, order.state().name());
    };
  }

  private @Nullable Outcome payment(RecordPayment command, OrderView order) {
    if (order.isFree()) {
      return new Refused(Rejection.PAYMENT_NOT_NEEDED, order.reference());
    }
    if (order.state() == OrderState.OPEN) {
      return new Refused(Rejection.ORDER_NOT_CONFIRMED, order.reference());
    }
    if (isSecond(command, order)) {
      if (!command.evenSecond()) {
        return new Refused(Rejection.PAYMENT_DIFFERS, order.reference());
      }
      return second(command, order);
    }
    if (!isOfPrice(command, order)) {
      return new Refused(Rejection.PAYMENT_DIFFERS, order.reference());
    }
    return switch (order.state()) {
      case CAPTURED, REFUND_DUE, REFUNDED -> new PaymentRecorded(order.reference(), order.state());
      case OPEN, CONFIRMED, FAILED, EXPIRED, CANCELLED, VOIDED -> null;
    };
  }

  private static @Nullable Outcome second(RecordPayment command, OrderView order) {
    long known = order.taken(command.payment());
    if (known > 0) {
      return command.taken() == 0 || command.taken() == known
          ? new PaymentRecorded(order.reference(), order.state())
          : new Refused(Rejection.PAYMENT_DIFFERS, order.reference());
    }
    if (!isOfPrice(command, order) && !isCounted(command, order)) {
      return new Refused(Rejection.ORDER_STEP_NOT_POSSIBLE, order.state().name());
    }
    Refused refused = full(order.ledger().secondPayments());
    return refused == null ? full(order.corrections().payments()) : refused;
  }

  private static @Nullable Outcome refund(RecordRefund command, OrderView order) {
    if (order.marks().failedRefunds().contains(command.refund())) {
      return new RefundRecorded(order.reference());
    }
    for (Refund known : order.refunds()) {
      boolean same = command.payment().isEmpty() || command.payment().equals(known.payment());
      if (same && known.refund().equals(command.refund())) {
        return command.amount() == 0 || command.amount() == known.amount()
            ? new RefundRecorded(order.reference())
            : new Refused(Rejection.PAYMENT_DIFFERS, order.reference());
      }
    }
    long due = order.dueOf(paymentOf(command, order));
    if (due == 0) {
      boolean returned = order.state() == OrderState.REFUNDED;
      return new Refused(
          returned ? Rejection.PAYMENT_DIFFERS : Rejection.REFUND_NOT_DUE, order.reference());
    }
    return command.amount() > due
        ? new Refused(Rejection.REFUND_TOO_LARGE, order.reference())
        : full(order.ledger().refunds());
  }

  private static @Nullable Refused full(List<?> entries) {
    return entries.size() < Limits.LEDGER_ENTRIES
        ? null
        : new Refused(Rejection.TOO_MUCH_STATE, "payments of an order");
  }

  /**
   * An unrecorded refund may fail while a refund is due: the report of its success may still
   * arrive, and must then be ignored.
   */
  private static @Nullable Outcome refundFailure(RecordRefundFailure command, OrderView order) {
    if (order.marks().failedRefunds().contains(command.refund())) {
      return new RefundFailureRecorded(order.reference(), order.state());
    }
    boolean known =
        order.refunds().stream().anyMatch(refund -> refund.refund().equals(command.refund()));
    if (!known && order.refundDue() == 0) {
      return new Refused(Rejection.REFUND_NOT_DUE, order.reference());
    }
    return order.marks().failedRefunds().size() < Limits.LEDGER_ENTRIES
        ? null
        : new Refused(Rejection.TOO_MUCH_STATE, "refunds of an order");
  }
}
