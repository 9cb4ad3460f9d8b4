package io.seatkeeper.server.payment.processing;

import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.command.OrderCommand.RecordRefundFailure;
import io.seatkeeper.core.order.OrderLedger.Refund;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.payment.Charge;
import io.seatkeeper.server.payment.MadeRefund;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PaymentProvider;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.Providers;
import io.seatkeeper.server.payment.method.Chargebacks;
import io.seatkeeper.server.payment.method.OfflinePayment;
import io.seatkeeper.server.payment.processing.PaymentOrderAccess.OrderContext;
import io.seatkeeper.server.payment.processing.PaymentOrderAccess.Step;
import io.seatkeeper.server.problem.Problem;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the outcome of an order's refunds, whoever made them. A refund can fail weeks after it
 * succeeded, and the money is then owed again. It is not retried automatically, because the same
 * card would fail again.
 */
final class RefundCheck {
  private static final Logger LOG = LoggerFactory.getLogger(RefundCheck.class);

  private final PaymentOrderAccess orders;
  private final Providers providers;
  private final ProviderCalls calls;
  private final ExternalRefunds external;

  RefundCheck(PaymentOrderAccess orders, PaymentSettings settings) {
    this.orders = orders;
    this.providers = settings.providers();
    this.calls = new ProviderCalls(settings);
    this.external = new ExternalRefunds(orders);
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
    // A replacement that was counted beside the refund that failed could use up the order's money.
    List<MadeRefund> failuresFirst =
        refunds.stream()
            .sorted(Comparator.comparing(refund -> refund.state() != MadeRefund.State.FAILED))
            .toList();
    for (MadeRefund refund : failuresFirst) {
      OrderContext now = orders.find(name);
      if (now == null) {
        return;
      }
      Rejected rejection =
          switch (refund.state()) {
            case UNDER_WAY -> null;
            case FAILED -> recordFailure(name, now.order(), payment, refund);
            case RETURNED ->
                external.recordRefund(
                    name, refund.refund(), payment, newAmount(name, now, payment, refund));
          };
      if (rejection != null) {
        throw Problem.of(rejection).toException();
      }
    }
  }

  private @Nullable Rejected recordFailure(
      OrderName name, OrderView order, String payment, MadeRefund refund)
      throws InterruptedException {
    Step step =
        isRecorded(order, refund.refund()) || failedWhilePending(order, payment, refund)
            ? failureStep(order, refund)
            : duplicatePaymentStep(order, payment);
    return step != null && orders.submit(name, step) instanceof Rejected rejection
        ? rejection
        : null;
  }

  /**
   * The amount of a refund, without what staff have recorded under a reference of their own. That
   * may be the same money, and counting it twice could cancel tickets that are paid for.
   */
  private long newAmount(OrderName name, OrderContext context, String payment, MadeRefund refund)
      throws InterruptedException {
    OrderView order = context.order();
    long due = order.refundDueOf(payment);
    List<String> payments = ExternalRefunds.payments(order);
    List<Refund> records =
        order.refunds().stream()
            .filter(other -> payments.contains(other.payment()) && mayBeAtProvider(other))
            .toList();
    PaymentProvider provider = providers.of(context.mode());
    if (refund.amount() <= due
        || isRecorded(order, refund.refund())
        || records.isEmpty()
        || provider == null) {
      return refund.amount();
    }
    long unexplained = -records.stream().mapToLong(Refund::amount).sum();
    for (String each : payments) {
      if (OfflinePayment.of(each, order.reference()) == null) {
        for (MadeRefund made : calls.call(() -> provider.refunds(context.toCharge(name), each))) {
          boolean counts =
              made.state() == MadeRefund.State.RETURNED || isRecorded(order, made.refund());
          unexplained += counts ? made.amount() : 0;
        }
      }
    }
    return Math.clamp(unexplained, due, refund.amount());
  }

  /** The reference of a refund at a till begins with the way in which it was paid out. */
  private static boolean mayBeAtProvider(Refund refund) {
    return !Chargebacks.isChargeback(refund.refund())
        && OfflinePayment.Way.fromApiName(refund.refund().split("/", 2)[0]) == null;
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
}
