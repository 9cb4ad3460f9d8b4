package io.seatkeeper.core.ledger;

import io.seatkeeper.core.command.OrderCommand.RecordPartPayment;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.order.Movement;
import io.seatkeeper.core.order.Movement.Kind;
import io.seatkeeper.core.order.OrderLedger;
import io.seatkeeper.core.order.Stamp;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.PaymentRecorded;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Checks the commands that record a captured payment, and gives the order after them. */
public record PaymentCommands(int featureVersion, long wallMillis, @Nullable Stamp stamp) {
  public @Nullable Outcome check(RecordPayment command, OrderView order) {
    Rejected rejection = checkPayable(order);
    if (rejection != null) {
      return rejection;
    }
    if (isExtraPayment(command, order)) {
      return command.evenSecond() ? checkExtraPayment(command, order) : differs(order);
    }
    if (!matchesPrice(command, order)) {
      return differs(order);
    }
    return order.wasCaptured() ? recorded(order) : null;
  }

  public OrderView apply(RecordPayment command, OrderView order) {
    String payment = command.payment();
    if (!isExtraPayment(command, order)) {
      return PaymentRecords.addOwn(withCapturedAmount(command, order), payment, stamp, wallMillis);
    }
    if (countsTowardsTotal(command, order)) {
      Movement further = Movement.payment(Kind.PAYMENT, payment, command.taken(), stamp);
      return PaymentRecords.addFurther(order, further, wallMillis);
    }
    Movement duplicate = Movement.payment(Kind.DUPLICATE_PAYMENT, payment, order.charged(), stamp);
    return order.withLedger(order.ledger().with(duplicate), wallMillis);
  }

  public @Nullable Outcome check(RecordPartPayment command, OrderView order) {
    Rejected rejection = checkPayable(order);
    if (rejection != null) {
      return rejection;
    }
    long knownAmount = order.amountOf(command.payment());
    if (knownAmount > 0) {
      return knownAmount == command.amount() ? recorded(order) : differs(order);
    }
    if (command.outstanding() != RecordPartPayment.ANY
        && command.outstanding() != order.outstanding()) {
      return order.outstanding() == 0
          ? new Rejected(Rejection.ORDER_STEP_NOT_POSSIBLE, order.state().name())
          : new Rejected(Rejection.ORDER_CORRECTED, order.reference());
    }
    if (order.awaitsPayment() && command.amount() >= order.charged()) {
      // It becomes the order's own payment, for which there is always room.
      return null;
    }
    // The reference that a reservation waits for stays free for its last payment.
    return order.awaitsPayment() && command.payment().equals(order.payment())
        ? differs(order)
        : checkLedgerLimit(order.ledger().furtherPayments());
  }

  public OrderView apply(RecordPartPayment command, OrderView order) {
    return PaymentRecords.addPart(
        order, command.payment(), command.amount(), Objects.requireNonNull(stamp));
  }

  static @Nullable Rejected checkLedgerLimit(List<?> entries) {
    return entries.size() < OrderLedger.MAX_ENTRIES
        ? null
        : new Rejected(Rejection.TOO_MUCH_STATE, "payments of an order");
  }

  private static @Nullable Rejected checkPayable(OrderView order) {
    if (order.isFree()) {
      return new Rejected(Rejection.PAYMENT_NOT_NEEDED, order.reference());
    }
    return order.state() == OrderState.OPEN
        ? new Rejected(Rejection.ORDER_NOT_CONFIRMED, order.reference())
        : null;
  }

  private static @Nullable Outcome checkExtraPayment(RecordPayment command, OrderView order) {
    long knownAmount = order.extraPaymentAmount(command.payment());
    if (knownAmount > 0) {
      return command.taken() == 0 || command.taken() == knownAmount
          ? recorded(order)
          : differs(order);
    }
    if (!matchesPrice(command, order) && !countsTowardsTotal(command, order)) {
      return new Rejected(Rejection.ORDER_STEP_NOT_POSSIBLE, order.state().name());
    }
    Rejected rejection = checkLedgerLimit(order.ledger().duplicatePayments());
    return rejection == null ? checkLedgerLimit(order.ledger().furtherPayments()) : rejection;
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
    return VersionedFeature.CAPTURING.isEnabledAt(featureVersion)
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
    return command.taken() > 0 && order.wasCaptured();
  }

  private static Outcome recorded(OrderView order) {
    return new PaymentRecorded(order.reference(), order.state());
  }

  private static Rejected differs(OrderView order) {
    return new Rejected(Rejection.PAYMENT_DIFFERS, order.reference());
  }
}
