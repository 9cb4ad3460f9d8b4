package io.seatkeeper.core.ledger;

import io.seatkeeper.core.command.OrderCommand.RecordProviderRefund;
import io.seatkeeper.core.command.OrderCommand.RecordRefund;
import io.seatkeeper.core.command.OrderCommand.RecordRefundFailure;
import io.seatkeeper.core.order.Movement;
import io.seatkeeper.core.order.OrderLedger;
import io.seatkeeper.core.order.Stamp;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.RefundFailureRecorded;
import io.seatkeeper.core.outcome.Outcome.RefundRecorded;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Checks the commands that record a refund or its reversal, and gives the order after them. */
public record RefundCommands(int featureVersion, long wallMillis, @Nullable Stamp stamp) {
  public @Nullable Outcome check(RecordRefund command, OrderView order) {
    if (order.ledger().reversals().contains(command.refund())) {
      return new RefundRecorded(order.reference());
    }
    for (Movement refund : order.refunds()) {
      boolean same = command.payment().isEmpty() || command.payment().equals(refund.payment());
      if (same && refund.reference().equals(command.refund())) {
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
        : PaymentCommands.checkLedgerLimit(order.ledger().refunds());
  }

  public OrderView apply(RecordRefund command, OrderView order) {
    String payment = paymentOf(command, order);
    long amount = command.amount() == 0 ? order.refundDueOf(payment) : command.amount();
    Movement refund = Movement.refund(command.refund(), payment, amount, stamp);
    return RefundRecords.add(order, refund, wallMillis);
  }

  public @Nullable Outcome check(RecordProviderRefund command, OrderView order) {
    if (order.ledger().reversals().contains(command.refund())
        || hasRefund(order, command.refund())) {
      return new RefundRecorded(order.reference());
    }
    return providerRefunds().sharesOf(command, order).isEmpty()
        ? new Rejected(Rejection.REFUND_NOT_DUE, order.reference())
        : PaymentCommands.checkLedgerLimit(order.ledger().refunds());
  }

  public OrderView apply(RecordProviderRefund command, OrderView order) {
    return providerRefunds().add(command, order);
  }

  private ProviderRefundRecords providerRefunds() {
    return new ProviderRefundRecords(featureVersion, Objects.requireNonNull(stamp));
  }

  /**
   * An unrecorded refund may fail while a refund is due: the report of its success may still
   * arrive, and must then be ignored.
   */
  public @Nullable Outcome check(RecordRefundFailure command, OrderView order) {
    List<String> reversals = order.ledger().reversals();
    if (reversals.contains(command.refund())) {
      return new RefundFailureRecorded(order.reference(), order.state());
    }
    if (!hasRefund(order, command.refund()) && order.refundDue() == 0) {
      return new Rejected(Rejection.REFUND_NOT_DUE, order.reference());
    }
    // The conversion could not tell a raised total from a retained fee.
    if (stamp != null
        && order.awaitsConversion()
        && RefundRecords.restoredPrice(order, command.refund()) > 0) {
      return new Rejected(Rejection.ORDER_STEP_NOT_POSSIBLE, order.state().name());
    }
    return reversals.size() < OrderLedger.MAX_ENTRIES
        ? null
        : new Rejected(Rejection.TOO_MUCH_STATE, "refunds of an order");
  }

  public OrderView apply(RecordRefundFailure command, OrderView order) {
    return RefundRecords.reverse(order, command.refund(), stamp, wallMillis);
  }

  private static boolean hasRefund(OrderView order, String reference) {
    return order.refunds().stream().anyMatch(refund -> refund.reference().equals(reference));
  }

  /** The payment that a refund returns; empty when nothing is due. */
  private static String paymentOf(RecordRefund command, OrderView order) {
    List<String> payments = order.paymentsToRefund();
    return !command.payment().isEmpty() || payments.isEmpty()
        ? command.payment()
        : payments.getFirst();
  }
}
