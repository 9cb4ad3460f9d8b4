package io.seatkeeper.server.payment.processing;

import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.command.OrderCommand.RecordRefundFailure;
import io.seatkeeper.core.order.IssuedFacts;
import io.seatkeeper.core.order.Movement;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.payment.Charge;
import io.seatkeeper.server.payment.MadeRefund;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PaymentProvider;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.Providers;
import io.seatkeeper.server.payment.method.MovementMethod;
import io.seatkeeper.server.payment.method.OfflinePayment;
import io.seatkeeper.server.payment.processing.PaymentOrderAccess.OrderContext;
import io.seatkeeper.server.payment.processing.PaymentOrderAccess.Step;
import io.seatkeeper.server.problem.Problem;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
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

  /** How far the provider's clock may lag behind the log's. */
  private static final long CLOCK_SLACK_MILLIS = 10_000;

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
      switch (refund.state()) {
        case UNDER_WAY -> {}
        case FAILED -> recordFailure(name, now.order(), payment, refund);
        case RETURNED ->
            external.recordRefund(
                name, refund.refund(), payment, newAmount(name, now, payment, refund));
      }
    }
  }

  private void recordFailure(OrderName name, OrderView order, String payment, MadeRefund refund)
      throws InterruptedException {
    Step step =
        isRecorded(order, refund.refund()) || failedWhilePending(order, payment, refund)
            ? failureStep(order, refund)
            : duplicatePaymentStep(order, payment);
    if (step != null && orders.submit(name, step) instanceof Rejected rejection) {
      throw Problem.of(rejection).toException();
    }
  }

  /** The provider's refunds of a payment that staff have recorded under references of their own. */
  List<String> recordedByHand(OrderName name, OrderContext context, String payment)
      throws InterruptedException {
    PaymentProvider provider = providers.of(context.mode());
    List<String> refunds = new ArrayList<>();
    if (provider != null && !recordsAtProvider(context.order()).isEmpty()) {
      for (MadeRefund made : calls.call(() -> provider.refunds(context.toCharge(name), payment))) {
        if (made.state() == MadeRefund.State.RETURNED
            && newAmount(name, context, payment, made) == 0) {
          refunds.add(made.refund());
        }
      }
    }
    return refunds;
  }

  /**
   * The amount of a refund, without what staff have recorded under a reference of their own. That
   * may be the same money, and counting it twice could cancel tickets that are paid for, or settle
   * a later refund that the buyer never gets.
   */
  private long newAmount(OrderName name, OrderContext context, String payment, MadeRefund refund)
      throws InterruptedException {
    OrderView order = context.order();
    long due = dueWhenMade(order, payment, refund);
    List<Movement> records = recordsAtProvider(order);
    PaymentProvider provider = providers.of(context.mode());
    if (refund.amount() <= due
        || isRecorded(order, refund.refund())
        || records.isEmpty()
        || provider == null) {
      return refund.amount();
    }
    long unexplained = -records.stream().mapToLong(Movement::amount).sum();
    for (Movement each : order.payments()) {
      if (OfflinePayment.of(each.payment(), order.reference()) == null) {
        Charge charge = context.toCharge(name);
        for (MadeRefund made : calls.call(() -> provider.refunds(charge, each.payment()))) {
          // A later refund does not make this one new money.
          boolean counts =
              (made.state() == MadeRefund.State.RETURNED
                      && made.createdMillis() <= refund.createdMillis())
                  || isRecorded(order, made.refund());
          unexplained += counts ? made.amount() : 0;
        }
      }
    }
    return Math.clamp(unexplained, due, refund.amount());
  }

  /** The refund due of a payment, without what became due after a refund was made. */
  private static long dueWhenMade(OrderView order, String payment, MadeRefund refund) {
    IssuedFacts facts = Objects.requireNonNullElse(order.issued(), IssuedFacts.NOTHING);
    if (facts.endedWallMillis() - CLOCK_SLACK_MILLIS > refund.createdMillis()) {
      return 0;
    }
    long later =
        facts.statements().stream()
            .filter(change -> change.wallMillis() - CLOCK_SLACK_MILLIS > refund.createdMillis())
            .mapToLong(change -> Math.max(0, -change.amount()))
            .sum();
    return Math.max(0, order.refundDueOf(payment) - later);
  }

  /** The order's refunds that may have been made at the provider. */
  private static List<Movement> recordsAtProvider(OrderView order) {
    return order.refunds().stream()
        .filter(refund ->
            refund.kind() == Movement.Kind.REFUND
                && MovementMethod.atTill(refund.reference()) == null
                && OfflinePayment.of(refund.payment(), order.reference()) == null
                && !order.ledger().duplicatePayments().contains(refund.payment()))
        .toList();
  }

  static boolean isRecorded(OrderView order, String refund) {
    return order.refunds().stream().anyMatch(other -> other.reference().equals(refund));
  }

  /** Unless the order knows of such a failure, automatic refunds would repeat it for ever. */
  private static boolean failedWhilePending(OrderView order, String payment, MadeRefund refund) {
    return order.refundDueOf(payment) > 0 && !order.ledger().reversals().contains(refund.refund());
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
            && order.extraPaymentAmount(payment) == 0;
    return unknown
        ? (event, reference) -> new RecordPayment(event, reference, payment, true)
        : null;
  }
}
