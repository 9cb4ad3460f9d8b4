package io.seatkeeper.server.payment.processing;

import io.seatkeeper.core.command.OrderCommand.RecordRefund;
import io.seatkeeper.core.order.Movement;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.Charge;
import io.seatkeeper.server.payment.MadeRefund;
import io.seatkeeper.server.payment.NotDoneException;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PartRefund;
import io.seatkeeper.server.payment.PaymentProvider;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.Providers;
import io.seatkeeper.server.payment.Standing;
import io.seatkeeper.server.payment.Standing.Authorised;
import io.seatkeeper.server.payment.Standing.AwaitsBuyer;
import io.seatkeeper.server.payment.Standing.Declined;
import io.seatkeeper.server.payment.Standing.GivenUp;
import io.seatkeeper.server.payment.Standing.Pending;
import io.seatkeeper.server.payment.Standing.Returned;
import io.seatkeeper.server.payment.Standing.Taken;
import io.seatkeeper.server.payment.Standing.Unknown;
import io.seatkeeper.server.payment.UnansweredException;
import io.seatkeeper.server.payment.method.OfflinePayment;
import io.seatkeeper.server.payment.method.OrderPayment;
import io.seatkeeper.server.payment.method.RefundObstacle;
import io.seatkeeper.server.payment.method.RefundProgress;
import io.seatkeeper.server.payment.processing.PaymentOrderAccess.OrderContext;
import io.seatkeeper.server.payment.processing.PaymentOrderAccess.RetryingSubmitter;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Refunds orders through the provider that took the payment. */
final class Refunds {
  private static final Logger LOG = LoggerFactory.getLogger(Refunds.class);

  /** The maximum number of partial refunds of one payment that a request finds or makes. */
  private static final int MAX_PARTS = 32;

  private final PaymentOrderAccess orders;
  private final Providers providers;
  private final ProviderCalls calls;
  private final RetryingSubmitter log;
  private final RefundCheck check;
  private final TimeSource time;

  Refunds(
      PaymentOrderAccess orders,
      PaymentSettings settings,
      ProviderCalls calls,
      RetryingSubmitter log,
      TimeSource time) {
    this.orders = orders;
    this.providers = settings.providers();
    this.calls = calls;
    this.log = log;
    this.check = new RefundCheck(orders, settings);
    this.time = time;
  }

  /**
   * Refunds everything that is due on an order and that a provider can refund.
   *
   * @throws ProblemException if there is nothing to refund, or the provider does not make the
   *     refund
   */
  void refund(OrderName name) throws InterruptedException {
    OrderContext context = findLatest(name);
    if (context.order().refundDue() == 0) {
      if (context.order().state() == OrderState.REFUNDED) {
        return;
      }
      throw Problem.of(Rejection.REFUND_NOT_DUE, name.reference()).toException();
    }
    OrderView order = context.order();
    List<String> payments =
        order.paymentsToRefund().stream().filter(part -> obstacle(context, part) == null).toList();
    PaymentProvider provider = providers.of(context.mode());
    if (payments.isEmpty() || provider == null) {
      rejectUnlessRefunded(name, context);
    } else if (order.refundDueOf(payments.getFirst()) == order.charged() && !order.isCorrected()) {
      refundWhole(context.toCharge(name), provider);
    } else {
      boolean finished = true;
      for (String payment : payments) {
        finished &= refundParts(name, payment, provider);
      }
      if (!finished) {
        throw refundPendingProblem();
      }
    }
  }

  /** Somebody may have recorded a refund of which this node has not heard yet. */
  private OrderContext findLatest(OrderName name) {
    OrderContext context = orders.findLatest(name);
    if (context == null) {
      throw Problem.of(Rejection.ORDER_UNKNOWN, name.reference()).toException();
    }
    return context;
  }

  /** The single rule for whether the provider can refund a payment; null if it can. */
  private @Nullable RefundObstacle obstacle(OrderContext context, String payment) {
    OrderView order = context.order();
    if (order.ledger().duplicatePayments().contains(payment)) {
      return RefundObstacle.UNSUPPORTED;
    }
    if (OfflinePayment.of(payment, order.reference()) != null) {
      return RefundObstacle.PAID_OFFLINE;
    }
    PaymentProvider provider = providers.of(context.mode());
    if (provider == null) {
      return RefundObstacle.NO_PROVIDER;
    }
    if (payment.isEmpty() || !provider.recognises(payment)) {
      return RefundObstacle.PAID_ELSEWHERE;
    }
    return OrderPayment.isPastRefundPeriod(order, payment, time.millis())
        ? RefundObstacle.PERIOD_ENDED
        : null;
  }

  /**
   * Null if the provider can refund some of what is due or, with nothing due, what would be next.
   */
  private @Nullable RefundObstacle nextObstacle(OrderContext context) {
    List<String> duePayments = context.order().paymentsToRefund();
    if (duePayments.isEmpty()) {
      return obstacle(context, nextPayment(context.order()));
    }
    return duePayments.stream().anyMatch(payment -> obstacle(context, payment) == null)
        ? null
        : obstacle(context, duePayments.getFirst());
  }

  /** Earlier payments are refunded first. */
  private static String nextPayment(OrderView order) {
    return order.payments().stream()
        .map(Movement::payment)
        .filter(payment -> order.leftOf(payment) > 0)
        .findFirst()
        .orElse(order.payment());
  }

  /** Staff must not be told to repay what the provider accepted before the period ended. */
  private void rejectUnlessRefunded(OrderName name, OrderContext context)
      throws InterruptedException {
    RefundObstacle obstacle =
        Objects.requireNonNullElse(nextObstacle(context), RefundObstacle.NO_PROVIDER);
    if (obstacle == RefundObstacle.PERIOD_ENDED) {
      RefundProgress progress = askProvider(name, context);
      if (progress.order().refundDue() == 0) {
        return;
      }
      if (Objects.requireNonNull(progress.underWay()) > 0) {
        throw refundPendingProblem();
      }
    }
    throw obstacle.toException();
  }

  /** Asks the provider only if a refund is due, and records the refunds that it has completed. */
  RefundProgress progress(OrderName name) throws InterruptedException {
    OrderContext context = findLatest(name);
    try {
      return askProvider(name, context);
    } catch (NotDoneException | UnansweredException _) {
      return progressOf(context, null);
    }
  }

  private RefundProgress askProvider(OrderName name, OrderContext first)
      throws InterruptedException {
    PaymentProvider provider = providers.of(first.mode());
    List<MadeRefund> result = new ArrayList<>();
    for (String payment : first.order().paymentsToRefund()) {
      if (provider != null && OfflinePayment.of(payment, name.reference()) == null) {
        List<MadeRefund> providerRefunds =
            calls.call(() -> provider.refunds(first.toCharge(name), payment));
        if (!orders.isOnHold(name)) {
          check.recordOutcomes(name, payment, providerRefunds);
        }
        result.addAll(providerRefunds);
      }
    }
    OrderContext now = Objects.requireNonNullElse(orders.find(name), first);
    long underWay = unrecordedAmount(now.order(), result);
    return progressOf(now, Math.min(underWay, now.order().refundDue()));
  }

  private RefundProgress progressOf(OrderContext context, @Nullable Long underWay) {
    List<String> automaticPayments =
        context.order().payments().stream()
            .map(Movement::payment)
            .filter(payment -> obstacle(context, payment) == null)
            .toList();
    return new RefundProgress(context.order(), nextObstacle(context), underWay, automaticPayments);
  }

  private static long unrecordedAmount(OrderView order, List<MadeRefund> refunds) {
    return refunds.stream()
        .filter(refund ->
            refund.state() != MadeRefund.State.FAILED
                && !RefundCheck.isRecorded(order, refund.refund()))
        .mapToLong(MadeRefund::amount)
        .sum();
  }

  /** Records the refunds that were made of a paid order at its provider, if that can tell now. */
  void recordProviderRefunds(OrderName name) throws InterruptedException {
    OrderContext context = orders.find(name);
    if (context != null && context.order().isPaid()) {
      try {
        for (Movement payment : context.order().payments()) {
          if (OfflinePayment.of(payment.payment(), name.reference()) == null) {
            check.check(name, payment.payment());
          }
        }
      } catch (NotDoneException | UnansweredException e) {
        LOG.debug("Could not list the refunds of {}: {}", name, e.getMessage());
      }
    }
  }

  private void refundWhole(Charge charge, PaymentProvider provider) throws InterruptedException {
    Standing standing = calls.call(() -> provider.refund(charge));
    if (standing instanceof GivenUp(String other) && !other.equals(charge.payment())) {
      // The buyer gave up a first payment, reserved instead, and paid the reservation later.
      if (!refundParts(charge.name(), charge.payment(), provider)) {
        throw refundPendingProblem();
      }
      return;
    }
    String refund = refundReference(charge, standing);
    recordRefund(charge.name(), (event, order) -> new RecordRefund(event, order, refund));
  }

  /**
   * First records any refund whose record was lost, then refunds what pending refunds do not cover.
   *
   * @return false while a refund is pending
   */
  private boolean refundParts(OrderName name, String payment, PaymentProvider provider)
      throws InterruptedException {
    List<MadeRefund> pendingRefunds = new ArrayList<>();
    List<String> recordedByHand = check.recordedByHand(name, findLatest(name), payment);
    for (int parts = 0; parts < MAX_PARTS; parts++) {
      OrderContext context = findLatest(name);
      long amountDue = context.order().refundDueOf(payment);
      long shortfall = amountDue - unrecordedAmount(context.order(), pendingRefunds);
      if (shortfall <= 0) {
        return amountDue == 0;
      }
      // A refund that staff made of one payment may be recorded against an earlier one.
      Set<String> knownRefunds =
          Stream.of(
                  context.order().refunds().stream().map(Movement::reference),
                  pendingRefunds.stream().map(MadeRefund::refund),
                  recordedByHand.stream())
              .flatMap(references -> references)
              .collect(Collectors.toUnmodifiableSet());
      Charge charge = chargeFor(payment, context.toCharge(name));
      PartRefund part = calls.call(() -> provider.refundPart(charge, shortfall, knownRefunds));
      if (part == null) {
        throw pendingRefunds.isEmpty()
            ? RefundObstacle.UNSUPPORTED.toException()
            : refundPendingProblem();
      }
      if (part.finished() && part.amount() > amountDue) {
        // Staff made it at the provider, and its notification has not arrived yet.
        MadeRefund made = new MadeRefund(part.refund(), part.amount(), MadeRefund.State.RETURNED);
        check.recordOutcomes(name, payment, List.of(made));
      } else if (part.finished()) {
        recordRefund(
            name,
            (event, order) ->
                new RecordRefund(event, order, part.refund(), payment, part.amount()));
      } else {
        pendingRefunds.add(
            new MadeRefund(part.refund(), part.amount(), MadeRefund.State.UNDER_WAY));
      }
    }
    return pendingRefunds.isEmpty();
  }

  private void recordRefund(OrderName name, PaymentOrderAccess.Step step)
      throws InterruptedException {
    if (log.submit(name, step) instanceof Rejected rejection) {
      throw Problem.of(rejection).toException();
    }
  }

  /**
   * Returns the provider's reference for the refund. The provider may hold a different payment of
   * the order than the one that is due.
   */
  private static String refundReference(Charge charge, Standing standing) {
    String duePayment = charge.payment();
    return switch (standing) {
      case Returned(String payment, String refund) when payment.equals(duePayment) -> refund;
      case Taken(String payment) when payment.equals(duePayment) -> throw refundPendingProblem();
      case Authorised(String payment) when payment.equals(duePayment) ->
          throw refundPendingProblem();
      case Pending _ -> throw refundPendingProblem();
      case Returned _, Taken _, Authorised _, GivenUp _, Declined _, AwaitsBuyer _, Unknown _ ->
          throw RefundObstacle.PAID_ELSEWHERE.toException();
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

  /** The charge for one of the order's payments, each of which has its own idempotency id. */
  private static Charge chargeFor(String payment, Charge first) {
    return payment.equals(first.payment())
        ? first
        : new Charge(
            first.name().withDifference(payment),
            first.mode(),
            first.idempotencyId() + ":" + payment,
            first.currency(),
            first.amount(),
            payment,
            first.remainingMillis());
  }
}
