package io.seatkeeper.server.payment.processing;

import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.command.OrderCommand.RecordRefund;
import io.seatkeeper.core.command.OrderCommand.RecordRefundFailure;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.payment.Charge;
import io.seatkeeper.server.payment.MadeRefund;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PaymentProvider;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.Providers;
import io.seatkeeper.server.payment.processing.PaymentOrderAccess.OrderContext;
import io.seatkeeper.server.payment.processing.PaymentOrderAccess.Step;
import io.seatkeeper.server.problem.Problem;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the outcome of an order's refunds. A refund can fail weeks after it succeeded, and the
 * money is then owed again. It is not retried automatically, because the same card would fail
 * again.
 */
final class RefundCheck {
  private static final Logger LOG = LoggerFactory.getLogger(RefundCheck.class);

  private final PaymentOrderAccess orders;
  private final Providers providers;
  private final ProviderCalls calls;

  RefundCheck(PaymentOrderAccess orders, PaymentSettings settings) {
    this.orders = orders;
    this.providers = settings.providers();
    this.calls = new ProviderCalls(settings);
  }

  /** Compares a payment's refunds with those that its order knows. */
  void check(OrderName name, String payment) throws InterruptedException {
    OrderContext context = orders.findLatest(name);
    if (context == null) {
      LOG.warn(
          "The provider refunded payment {}, but its order {} does not exist or was deleted; check"
              + " with the provider whether the refund failed",
          payment,
          name);
      return;
    }
    PaymentProvider provider = providers.of(context.mode());
    if (provider == null || orders.isOnHold(name)) {
      return;
    }
    Charge charge = context.toCharge(name);
    recordOutcomes(name, payment, calls.call(() -> provider.refunds(charge, payment)));
  }

  /** Records those of a payment's refunds that have succeeded or failed. */
  void recordOutcomes(OrderName name, String payment, List<MadeRefund> refunds)
      throws InterruptedException {
    for (MadeRefund refund : refunds) {
      OrderContext now = orders.find(name);
      Step step = now == null ? null : stepFor(now.order(), payment, refund);
      if (step != null && orders.submit(name, step) instanceof Rejected rejection) {
        throw Problem.of(rejection).toException();
      }
    }
  }

  /** The step that records a refund's status on the order; null if none is needed. */
  private static @Nullable Step stepFor(OrderView order, String payment, MadeRefund refund) {
    boolean counted = isRecorded(order, refund.refund());
    return switch (refund.state()) {
      case UNDER_WAY -> null;
      case FAILED ->
          counted || failedWhilePending(order, payment, refund)
              ? failureStep(order, refund)
              : duplicatePaymentStep(order, payment);
      case RETURNED -> counted ? null : refundStep(order, payment, refund);
    };
  }

  static boolean isRecorded(OrderView order, String refund) {
    return order.refunds().stream().anyMatch(other -> other.refund().equals(refund));
  }

  /** Unless the order knows of such a failure, automatic refunds would repeat it for ever. */
  private static boolean failedWhilePending(OrderView order, String payment, MadeRefund refund) {
    return order.refundDueOf(payment) > 0
        && !order.annotations().failedRefunds().contains(refund.refund());
  }

  private static Step failureStep(OrderView order, MadeRefund refund) {
    LOG.warn(
        "Refund {} of order {} failed; the money is owed again",
        refund.refund(),
        order.reference());
    return (event, reference) -> new RecordRefundFailure(event, reference, refund.refund());
  }

  /** Records a duplicate payment whose immediate refund failed, so that it becomes due. */
  private static @Nullable Step duplicatePaymentStep(OrderView order, String payment) {
    boolean unknown =
        !order.payment().isEmpty()
            && !order.payment().equals(payment)
            && !order.ledger().secondPayments().contains(payment)
            && order.extraPaymentAmount(payment) == 0;
    return unknown
        ? (event, reference) -> new RecordPayment(event, reference, payment, true)
        : null;
  }

  /** Records a refund that was pending, or was made directly at the provider. */
  private static @Nullable Step refundStep(OrderView order, String payment, MadeRefund refund) {
    long amountDue = order.refundDueOf(payment);
    if (amountDue == 0) {
      boolean known = payment.equals(order.payment()) || order.extraPaymentAmount(payment) > 0;
      if (known && order.state().isBooked()) {
        LOG.warn(
            "The provider made refund {} for order {}, where none is due; the order keeps its"
                + " tickets until it is cancelled",
            refund.refund(),
            order.reference());
      }
      return null;
    }
    return (event, reference) ->
        new RecordRefund(
            event, reference, refund.refund(), payment, Math.min(amountDue, refund.amount()));
  }
}
