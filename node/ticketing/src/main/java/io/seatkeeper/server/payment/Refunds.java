package io.seatkeeper.server.payment;

import io.seatkeeper.core.command.OrderCommand.RecordRefund;
import io.seatkeeper.core.order.OrderCorrectionHistory.FurtherPayment;
import io.seatkeeper.core.order.OrderLedger;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome.Refused;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.payment.PaymentOrderAccess.OrderContext;
import io.seatkeeper.server.payment.PaymentOrderAccess.RetryingSubmitter;
import io.seatkeeper.server.payment.Standing.Authorised;
import io.seatkeeper.server.payment.Standing.AwaitsBuyer;
import io.seatkeeper.server.payment.Standing.Declined;
import io.seatkeeper.server.payment.Standing.GivenUp;
import io.seatkeeper.server.payment.Standing.Pending;
import io.seatkeeper.server.payment.Standing.Returned;
import io.seatkeeper.server.payment.Standing.Taken;
import io.seatkeeper.server.payment.Standing.Unknown;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Refunds orders through the provider that took the payment. */
final class Refunds {
  /** The maximum number of partial refunds in one request. */
  private static final int MAX_PARTS = 8;

  private final PaymentOrderAccess orders;
  private final Providers providers;
  private final ProviderCalls calls;
  private final RetryingSubmitter log;

  Refunds(
      PaymentOrderAccess orders, Providers providers, ProviderCalls calls, RetryingSubmitter log) {
    this.orders = orders;
    this.providers = providers;
    this.calls = calls;
    this.log = log;
  }

  /**
   * Refunds everything that is due on an order and that a provider can refund.
   *
   * @throws ProblemException if there is nothing to refund, or the provider does not make the
   *     refund
   */
  void refund(OrderName name) throws InterruptedException {
    // Somebody may have recorded a refund of which this node has not heard yet.
    OrderContext ordered = orders.findLatest(name);
    if (ordered == null) {
      throw Problem.of(Rejection.ORDER_UNKNOWN, name.reference()).toException();
    }
    if (ordered.order().refundDue() == 0) {
      if (ordered.order().state() == OrderState.REFUNDED) {
        return;
      }
      throw Problem.of(Rejection.REFUND_NOT_DUE, name.reference()).toException();
    }
    OrderView order = ordered.order();
    String payment = refundablePayment(order);
    if (payment.isEmpty() && order.refundDueOf(order.payment()) == 0) {
      throw manualRefundProblem();
    }
    if (payment.isEmpty()) {
      throw Problem.of(
              ProblemCode.PAYMENT_ELSEWHERE,
              "The organiser collected this payment directly. Return the money the same way, and"
                  + " record that as a refund.")
          .toException();
    }
    PaymentProvider provider = providers.of(ordered.mode());
    if (provider == null) {
      throw Problem.of(
              ProblemCode.NO_PAYMENT_PROVIDER,
              "No payment provider is set up here. Return the money where it was taken, and record"
                  + " that as a refund.")
          .toException();
    }
    if (order.refundDueOf(payment) == order.charged() && !order.isCorrected()) {
      refundWhole(Charge.of(name, ordered), provider);
    } else {
      refundParts(name, ordered, provider);
    }
  }

  /** The refunds of an order's own payment at its provider; none if that cannot tell now. */
  List<MadeRefund> listAtProvider(OrderName name) throws InterruptedException {
    OrderContext ordered = orders.find(name);
    PaymentProvider provider = ordered == null ? null : providers.of(ordered.mode());
    if (ordered == null
        || provider == null
        || !ordered.order().isPaid()
        || OfflinePayment.of(ordered.order()) != null) {
      return List.of();
    }
    try {
      return calls.call(
          () -> provider.refunds(Charge.of(name, ordered), ordered.order().payment()));
    } catch (NotDoneException | UnansweredException _) {
      return List.of();
    }
  }

  /** The first payment that the provider should refund; empty for none. */
  private static String refundablePayment(OrderView order) {
    return Stream.concat(
            Stream.of(order.payment()),
            order.corrections().payments().stream().map(FurtherPayment::payment))
        .filter(payment -> order.refundDueOf(payment) > 0)
        .filter(payment -> OfflinePayment.of(payment, order.reference()) == null)
        .findFirst()
        .orElse("");
  }

  private static ProblemException manualRefundProblem() {
    return Problem.of(
            ProblemCode.PAYMENT_ELSEWHERE,
            "The provider cannot make this partial refund. Return the amount due where it was paid,"
                + " and record that as a refund.")
        .toException();
  }

  private void refundWhole(Charge charge, PaymentProvider provider) throws InterruptedException {
    String refund = refundReference(charge, calls.call(() -> provider.refund(charge)));
    recordRefund(charge.name(), (event, order) -> new RecordRefund(event, order, refund));
  }

  /** First records any refund whose record was lost, then refunds the rest. */
  private void refundParts(OrderName name, OrderContext first, PaymentProvider provider)
      throws InterruptedException {
    OrderContext ordered = first;
    for (int parts = 0; parts < MAX_PARTS && ordered != null; parts++) {
      String payment = refundablePayment(ordered.order());
      if (payment.isEmpty()) {
        return;
      }
      long due = ordered.order().refundDueOf(payment);
      Set<String> known =
          ordered.order().refunds().stream()
              .filter(refund -> refund.payment().equals(payment))
              .map(OrderLedger.Refund::refund)
              .collect(Collectors.toUnmodifiableSet());
      Charge charge = Charge.of(name, ordered).withPayment(payment);
      PartRefund part = calls.call(() -> provider.refundPart(charge, due, known));
      if (part == null) {
        throw manualRefundProblem();
      }
      if (!part.finished()) {
        throw refundPendingProblem();
      }
      long amount = Math.min(part.amount(), due);
      recordRefund(
          name, (event, order) -> new RecordRefund(event, order, part.refund(), payment, amount));
      ordered = orders.findLatest(name);
    }
  }

  private void recordRefund(OrderName name, PaymentOrderAccess.Step step)
      throws InterruptedException {
    if (log.submit(name, step) instanceof Refused refused) {
      throw Problem.of(refused).toException();
    }
  }

  /**
   * Returns the provider's reference for the refund. The provider may hold a different payment of
   * the order than the one that is due.
   */
  private static String refundReference(Charge charge, Standing standing) {
    String due = charge.payment();
    return switch (standing) {
      case Returned(String its, String refund) when its.equals(due) -> refund;
      case Taken(String its) when its.equals(due) -> throw refundPendingProblem();
      case Authorised(String its) when its.equals(due) -> throw refundPendingProblem();
      case Pending _ -> throw refundPendingProblem();
      case Returned _, Taken _, Authorised _, GivenUp _, Declined _, AwaitsBuyer _, Unknown _ ->
          throw Problem.of(
                  ProblemCode.PAYMENT_ELSEWHERE,
                  "The provider has no such payment. Return the money where it was taken, and"
                      + " record that as a refund.")
              .toException();
    };
  }

  private static ProblemException refundPendingProblem() {
    return Problem.of(
            ProblemCode.REFUND_UNDER_WAY,
            "The provider has not completed the refund yet. Do not refund by other means: retry"
                + " later, and the payment will be refunded only once. If it stays pending,"
                + " top up your balance with the provider.")
        .toException();
  }
}
