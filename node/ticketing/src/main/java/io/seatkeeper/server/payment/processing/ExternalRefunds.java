package io.seatkeeper.server.payment.processing;

import io.seatkeeper.core.command.OrderCommand.RecordProviderRefund;
import io.seatkeeper.core.command.OrderCommand.RecordRefund;
import io.seatkeeper.core.command.OrderCommand.RecordRefundFailure;
import io.seatkeeper.core.order.Movement;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.payment.Dispute;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.processing.PaymentOrderAccess.OrderContext;
import io.seatkeeper.server.payment.processing.PaymentOrderAccess.Step;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records money that moved at the provider: refunds, lost disputes and late wins. Each method
 * throws a {@link ProblemException} if that is not possible yet, so the provider reports it again.
 */
record ExternalRefunds(PaymentOrderAccess orders) {
  private static final Logger LOG = LoggerFactory.getLogger(ExternalRefunds.class);

  /** Records a completed refund. */
  void recordRefund(OrderName name, String refund, String payment, long amount)
      throws InterruptedException {
    record(name, refund, payment, amount, false);
  }

  /**
   * Records a lost dispute.
   *
   * @param legacy whether an earlier release stored the loss, and said that the tickets stay valid
   */
  void recordLoss(OrderName name, Dispute dispute, boolean legacy) throws InterruptedException {
    String reference = Movement.chargebackReference(dispute.id());
    record(name, reference, dispute.payment(), dispute.amount(), legacy);
  }

  /** Reverses the chargeback of a dispute that was lost at first. */
  void recordWin(OrderName name, Dispute dispute) throws InterruptedException {
    String reference = Movement.chargebackReference(dispute.id());
    OrderView order = findUnlessPending(name);
    if (order == null || !RefundCheck.isRecorded(order, reference)) {
      return;
    }
    if (order.isPaid()) {
      // Without the ledger, the buyer would be owed the price of valid tickets.
      orders.requireLedger(name);
    }
    submit(name, reference, (event, id) -> new RecordRefundFailure(event, id, reference));
  }

  private void record(
      OrderName name, String reference, String payment, long amount, boolean keepsTickets)
      throws InterruptedException {
    OrderView order = findUnlessPending(name);
    // A duplicate payment that was refunded at once is unknown to its order.
    if (order == null
        || amount <= 0
        || order.amountOf(payment) == 0
        || RefundCheck.isRecorded(order, reference)
        || order.ledger().reversals().contains(reference)) {
      return;
    }
    // What is simply due need not wait until an upgrade has switched to feature version 34.
    if (amount > order.refundDueOf(payment)
        || orders.submit(
                name, (event, id) -> new RecordRefund(event, id, reference, payment, amount))
            instanceof Rejected) {
      submit(
          name,
          reference,
          (event, id) ->
              new RecordProviderRefund(event, id, reference, payment, amount, keepsTickets));
    }
  }

  private void submit(OrderName name, String reference, Step step) throws InterruptedException {
    if (orders.submit(name, step) instanceof Rejected rejected) {
      if (rejected.rejection() != Rejection.REFUND_NOT_DUE) {
        throw Problem.of(rejected).toException();
      }
      LOG.warn("The provider reported {}, but order {} has no money left", reference, name);
    }
  }

  /** A change would keep a later sale from being applied after a restore. */
  private @Nullable OrderView findUnlessPending(OrderName name) {
    OrderContext context = orders.findLatest(name);
    return context == null || orders.hasPendingSale(context.order()) ? null : context.order();
  }
}
