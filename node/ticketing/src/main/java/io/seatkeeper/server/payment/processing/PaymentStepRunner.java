package io.seatkeeper.server.payment.processing;

import io.seatkeeper.core.command.OrderCommand.ConfirmExpiredOrder;
import io.seatkeeper.core.command.OrderCommand.ConfirmOrder;
import io.seatkeeper.core.command.OrderCommand.FailOrder;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.command.OrderCommand.RecordPaymentAttempt;
import io.seatkeeper.core.command.OrderCommand.RecordRefund;
import io.seatkeeper.core.command.OrderCommand.VoidOrder;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.order.PaymentAttempt;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.server.cache.BoundedMap;
import io.seatkeeper.server.payment.Charge;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PaymentProvider;
import io.seatkeeper.server.payment.Standing;
import io.seatkeeper.server.payment.Standing.Authorised;
import io.seatkeeper.server.payment.Standing.Declined;
import io.seatkeeper.server.payment.Standing.GivenUp;
import io.seatkeeper.server.payment.Standing.Returned;
import io.seatkeeper.server.payment.Standing.Taken;
import io.seatkeeper.server.payment.processing.PaymentOrderAccess.KeyedStep;
import io.seatkeeper.server.payment.processing.PaymentOrderAccess.OrderContext;
import io.seatkeeper.server.payment.processing.PaymentOrderAccess.RetryingSubmitter;
import io.seatkeeper.server.problem.Problem;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes the steps that {@link NextPaymentStep} decides, in the log and at the provider. */
final class PaymentStepRunner {
  private static final Logger LOG = LoggerFactory.getLogger(PaymentStepRunner.class);
  private static final int MAX_STEPS = 8;
  private static final int MAX_DUPLICATES = 10_000;

  private final PaymentOrderAccess orders;
  private final ProviderCalls calls;
  private final RetryingSubmitter log;
  private final AtomicLong duplicateRefunds = new AtomicLong();

  /** The step is repeated while its refund is pending, but counts once. */
  private final Map<OrderName, Boolean> duplicates =
      Collections.synchronizedMap(BoundedMap.fifo(MAX_DUPLICATES));

  PaymentStepRunner(PaymentOrderAccess orders, ProviderCalls calls, RetryingSubmitter log) {
    this.orders = orders;
    this.calls = calls;
    this.log = log;
  }

  long duplicateRefunds() {
    return duplicateRefunds.get();
  }

  /** Takes steps until the log and the provider agree. */
  Standing run(
      OrderName name,
      OrderContext first,
      PaymentProvider provider,
      Standing firstStanding,
      @Nullable RequestKey key)
      throws InterruptedException {
    OrderContext context = recordAttempt(name, first, provider);
    boolean triedLate = false;
    Standing standing = firstStanding;
    for (int steps = 0; steps < MAX_STEPS; steps++) {
      NextPaymentStep.Step step =
          triedLate
              ? NextPaymentStep.decideWithoutLateBooking(context.order(), standing)
              : NextPaymentStep.decide(context.order(), standing);
      if (step == NextPaymentStep.Step.CONFIRM_LATE) {
        triedLate = true;
        context = confirmLate(name, context);
        continue;
      }
      if (step == NextPaymentStep.Step.NOTHING) {
        PaymentApprovalOrderExtender.extendIfNeeded(orders, name, context, standing);
        return standing;
      }
      PaymentOrderAccess.Step logStep = toLogStep(step, standing, key);
      if (logStep == null) {
        Standing next = runProviderStep(step, provider, context.toCharge(name));
        if (next.equals(standing)) {
          return standing;
        }
        standing = next;
        continue;
      }
      Outcome outcome = log.submit(name, logStep);
      OrderContext latest = orders.find(name);
      boolean still = latest != null && latest.order().state() == context.order().state();
      if (latest == null || (still && outcome instanceof Rejected)) {
        LOG.warn("The payment of {} has stalled at {}: {}", name, step, outcome);
        return standing;
      }
      context = latest;
    }
    return standing;
  }

  /** A failure here keeps the approval from the buyer, so no money moves for an unknown attempt. */
  private OrderContext recordAttempt(OrderName name, OrderContext context, PaymentProvider provider)
      throws InterruptedException {
    PaymentAttempt attempt = provider.attemptOf(context.toCharge(name));
    if (attempt.isNone() || !context.order().annotations().attempt().isNone()) {
      return context;
    }
    Outcome outcome =
        log.submit(
            name,
            (event, order) ->
                new RecordPaymentAttempt(event, order, attempt.payment(), attempt.method()));
    if (outcome instanceof Rejected rejection) {
      throw Problem.of(rejection).toException();
    }
    return Objects.requireNonNullElse(orders.find(name), context);
  }

  private OrderContext confirmLate(OrderName name, OrderContext context)
      throws InterruptedException {
    int codeLimit = orders.promoCodeLimit(name);
    if (orders.allowsLateBooking(name)
        && log.submit(name, (event, order) -> new ConfirmExpiredOrder(event, order, codeLimit))
            instanceof Rejected rejection) {
      LOG.info("{} was paid after its expiry, and cannot have its places: {}", name, rejection);
    }
    return Objects.requireNonNullElse(orders.findLatest(name), context);
  }

  /** The command for a step in the log; null for a step at the provider. */
  private static PaymentOrderAccess.@Nullable Step toLogStep(
      NextPaymentStep.Step step, Standing standing, @Nullable RequestKey key) {
    return switch (step) {
      case CONFIRM ->
          new KeyedStep(
              (event, order) -> new ConfirmOrder(event, order, paymentReference(standing)), key);
      case FAIL -> FailOrder::new;
      case VOID -> VoidOrder::new;
      case RECORD_PAYMENT ->
          (event, order) -> new RecordPayment(event, order, paymentReference(standing));
      case RECORD_REFUND ->
          (event, order) ->
              new RecordRefund(
                  event, order, ((Returned) standing).refund(), ((Returned) standing).payment(), 0);
      case CAPTURE, GIVE_UP, REFUND, REFUND_LATE, CONFIRM_LATE, NOTHING -> null;
    };
  }

  private static String paymentReference(Standing standing) {
    return switch (standing) {
      case Authorised(String payment) -> payment;
      case Taken(String payment) -> payment;
      default -> throw new IllegalStateException("no payment reference in status " + standing);
    };
  }

  private Standing runProviderStep(
      NextPaymentStep.Step step, PaymentProvider provider, Charge charge)
      throws InterruptedException {
    return switch (step) {
      case CAPTURE -> {
        Standing result = calls.call(() -> provider.capture(charge));
        yield result instanceof Declined ? new GivenUp(charge.payment()) : result;
      }
      case GIVE_UP -> calls.call(() -> provider.giveUp(charge));
      case REFUND_LATE -> calls.call(() -> provider.refund(charge));
      case REFUND -> {
        if (duplicates.put(charge.name(), true) == null) {
          LOG.warn(
              "{} was paid twice; refunding the second payment through the provider",
              charge.name());
          duplicateRefunds.incrementAndGet();
        }
        yield calls.call(() -> provider.refund(charge));
      }
      default -> throw new IllegalStateException(step + " is a step for the log, not the provider");
    };
  }
}
