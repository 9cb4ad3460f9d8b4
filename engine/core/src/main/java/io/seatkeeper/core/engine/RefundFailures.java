package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.OrderCommand.RecordRefundFailure;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.RefundFailureRecorded;
import io.seatkeeper.core.outcome.Outcome.Refused;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import org.jspecify.annotations.Nullable;

/**
 * Validates reports of failed refunds. An unrecorded refund is accepted while a refund is due: the
 * report of its success may still arrive, and must then be ignored.
 */
final class RefundFailures {
  private RefundFailures() {}

  static @Nullable Outcome check(RecordRefundFailure command, OrderView order) {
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
