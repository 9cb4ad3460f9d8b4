package io.seatkeeper.server.payment.processing;

import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.payment.Card;
import io.seatkeeper.server.payment.Charge;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PaymentProvider;
import io.seatkeeper.server.payment.Standing;
import io.seatkeeper.server.payment.Standing.Authorised;
import io.seatkeeper.server.payment.Standing.AwaitsBuyer;
import io.seatkeeper.server.payment.Standing.Declined;
import io.seatkeeper.server.payment.Standing.GivenUp;
import io.seatkeeper.server.payment.Standing.Pending;
import io.seatkeeper.server.payment.Standing.Returned;
import io.seatkeeper.server.payment.Standing.Taken;
import io.seatkeeper.server.payment.Standing.Unknown;
import io.seatkeeper.server.payment.processing.PaymentOrderAccess.KeyedStep;
import io.seatkeeper.server.payment.processing.PaymentOrderAccess.OrderContext;
import io.seatkeeper.server.payment.processing.PaymentOrderAccess.RetryingSubmitter;
import io.seatkeeper.server.payment.processing.PaymentOrderAccess.Step;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Charges a card with the price difference of a changed order, or the rest of a reservation. The
 * order already has its seats, so nothing is confirmed: the payment is authorised, captured if the
 * order still owes it, and recorded.
 */
record PriceDifferencePayments(
    PaymentOrderAccess orders, ProviderCalls calls, RetryingSubmitter log) {
  private static final Logger LOG = LoggerFactory.getLogger(PriceDifferencePayments.class);

  /**
   * A declined payment is final, so each attempt has its own payment. The limit keeps an order from
   * being used to test stolen cards.
   */
  private static final int MAX_TRIES = 20;

  private static final int MAX_STEPS = 4;

  /** Pays the amount that an order owes, or resumes a payment in progress. */
  Standing pay(
      OrderName order,
      OrderContext context,
      PaymentProvider provider,
      Card card,
      @Nullable RequestKey key)
      throws InterruptedException {
    for (int tries = 0; tries < MAX_TRIES; tries++) {
      PriceDifferencePaymentAttempt attempt =
          PriceDifferencePaymentAttempt.of(context.order(), tries);
      Charge charge = chargeFor(order, context, attempt);
      Standing standing = calls.call(() -> provider.find(charge));
      if (standing instanceof Declined
          || standing instanceof GivenUp
          || standing instanceof Returned) {
        continue;
      }
      boolean taken = standing instanceof Authorised || standing instanceof Taken;
      Standing now = taken ? standing : calls.call(() -> provider.authorise(charge, card));
      // Another node knows that this try was declined, and its provider gave it up.
      if (!(now instanceof GivenUp)) {
        return runSteps(charge, attempt, provider, now, key);
      }
    }
    throw Problem.of(
            ProblemCode.TOO_MANY_DECLINES,
            "Too many card payments for this order were declined, so this card was not tried. Pay"
                + " another way, or contact the box office.")
        .toException();
  }

  /** Resumes a payment that was interrupted, or that its provider reported. */
  Standing resume(OrderName name, OrderContext context, PaymentProvider provider)
      throws InterruptedException {
    PriceDifferencePaymentAttempt attempt = PriceDifferencePaymentAttempt.parse(name.difference());
    if (attempt == null) {
      LOG.warn("The provider reported payment {}, which was never started", name);
      return new Unknown();
    }
    Charge charge = chargeFor(name, context, attempt);
    return runSteps(charge, attempt, provider, calls.call(() -> provider.find(charge)), null);
  }

  private static Charge chargeFor(
      OrderName order, OrderContext context, PriceDifferencePaymentAttempt attempt) {
    String text = attempt.encode();
    return new Charge(
        order.withDifference(text),
        context.mode(),
        context.order().idempotencyId() + ":" + text,
        context.order().currency(),
        attempt.amount(),
        "",
        0);
  }

  private Standing runSteps(
      Charge charge,
      PriceDifferencePaymentAttempt attempt,
      PaymentProvider provider,
      Standing first,
      @Nullable RequestKey key)
      throws InterruptedException {
    Standing standing = first;
    for (int steps = 0; steps < MAX_STEPS; steps++) {
      Standing next =
          switch (standing) {
            case Authorised(String payment) when isStillOwed(charge.name(), attempt) ->
                calls.call(() -> provider.capture(charge.reserved(payment)));
            case Authorised(String payment) ->
                calls.call(() -> provider.giveUp(charge.reserved(payment)));
            case AwaitsBuyer _ when !isStillOwed(charge.name(), attempt) ->
                calls.call(() -> provider.giveUp(charge));
            case Taken(String payment) -> {
              recordPayment(charge.name(), payment, attempt.amount(), key);
              yield standing;
            }
            case AwaitsBuyer _, Unknown _, Pending _, Declined _, GivenUp _, Returned _ -> standing;
          };
      if (next.equals(standing)) {
        return standing;
      }
      standing = next;
    }
    return standing;
  }

  /** Somebody may have changed the order again, or taken the money at the counter. */
  private boolean isStillOwed(OrderName name, PriceDifferencePaymentAttempt attempt) {
    OrderContext context = orders.findLatest(name);
    return context != null && context.order().outstanding() == attempt.amount();
  }

  /** Any amount that the order no longer owes becomes due for refund. */
  private void recordPayment(OrderName name, String payment, long amount, @Nullable RequestKey key)
      throws InterruptedException {
    OrderContext context = orders.find(name);
    OrderView order = context == null ? null : context.order();
    if (order == null || order.amountOf(payment) > 0) {
      return;
    }
    Step step = (event, reference) -> new RecordPayment(event, reference, payment, true, amount);
    Outcome outcome = log.submit(name, new KeyedStep(step, key));
    if (key != null) {
      // A concurrent retry may have used the key for another payment. No money stays unrecorded.
      recordPayment(name, payment, amount, null);
    } else if (outcome instanceof Rejected) {
      LOG.error("Payment {} of {} was captured but cannot be recorded: {}", payment, name, outcome);
    }
  }
}
