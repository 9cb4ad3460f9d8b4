package io.seatkeeper.server.payment.stripe;

import com.stripe.exception.CardException;
import com.stripe.exception.InvalidRequestException;
import com.stripe.exception.StripeException;
import com.stripe.model.PaymentIntent;
import com.stripe.model.StripeError;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.server.payment.Card;
import io.seatkeeper.server.payment.Charge;
import io.seatkeeper.server.payment.NotDoneException;
import io.seatkeeper.server.payment.Standing;
import io.seatkeeper.server.payment.Standing.Authorised;
import io.seatkeeper.server.payment.Standing.AwaitsBuyer;
import io.seatkeeper.server.payment.Standing.Declined;
import io.seatkeeper.server.payment.Standing.GivenUp;
import io.seatkeeper.server.payment.Standing.Pending;
import io.seatkeeper.server.payment.Standing.Returned;
import io.seatkeeper.server.payment.Standing.Taken;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves Stripe's payment intents through their life cycle, and caches the status after each step.
 */
final class StripePaymentIntents {
  private static final Logger LOG = LoggerFactory.getLogger(StripePaymentIntents.class);

  /** A bank may take this long, and no buyer should be charged after the seats are gone. */
  private static final long LEAST_MILLIS = 8_000;

  private static final String MISSING = "resource_missing";
  private static final String UNPAID = "requires_payment_method";
  private static final String UNEXPECTED = "payment_intent_unexpected_state";

  private final Mode mode;
  private final AccountErrorCounter counter;
  private final StripeApiClient client;
  private final StripeRefunds refunds;
  private final PaymentStatusCache known;

  StripePaymentIntents(
      Mode mode,
      AccountErrorCounter counter,
      StripeApiClient client,
      StripeRefunds refunds,
      PaymentStatusCache known) {
    this.mode = mode;
    this.counter = counter;
    this.client = client;
    this.refunds = refunds;
    this.known = known;
  }

  /**
   * Authorises a payment with a card, unless one has already been tried.
   *
   * @param begun the ID of the order's payment; empty if none is known
   */
  Standing authorise(Charge charge, String begun, Card card)
      throws StripeException, InterruptedException {
    PaymentIntent made = begun.isEmpty() ? make(charge) : client.read(begun);
    known.doubt(charge.name(), made.getId());
    boolean fresh = made.getStatus().equals(UNPAID) && made.getLastPaymentError() == null;
    boolean mayEnd = charge.name().difference().isEmpty();
    if (fresh && mayEnd && charge.remainingMillis() < LEAST_MILLIS) {
      throw NotDoneException.tooLate();
    }
    if (fresh) {
      return pay(charge, made.getId(), card);
    }
    Standing before = learn(charge, made);
    return before instanceof Declined ? decline(charge, made.getId()) : before;
  }

  private PaymentIntent make(Charge charge) throws StripeException, InterruptedException {
    try {
      return client.make(charge);
    } catch (InvalidRequestException _) {
      throw NotDoneException.refused();
    }
  }

  private Standing pay(Charge charge, String payment, Card card)
      throws StripeException, InterruptedException {
    try {
      PaymentIntent confirmed = client.confirm(payment, card.number());
      counter.knownToken();
      return learn(charge, confirmed);
    } catch (CardException e) {
      counter.knownToken();
      LOG.debug("{} was declined: {}", charge.name(), e.getCode());
      return decline(charge, payment);
    } catch (InvalidRequestException e) {
      if (MISSING.equals(e.getCode())) {
        counter.unknownToken(charge.name(), e);
        throw NotDoneException.unknownToken();
      }
      PaymentIntent told = intentIn(e);
      // Another node may have paid with the same token a moment ago.
      PaymentIntent now = told == null ? client.read(payment) : told;
      if (told != null || !now.getStatus().equals(UNPAID)) {
        return learn(charge, now);
      }
      LOG.error(
          "Stripe rejects card payment requests as invalid ({}, request {}); this may affect every"
              + " buyer",
          e.getCode(),
          e.getRequestId());
      return decline(charge, payment);
    }
  }

  /** Cancels a declined payment: anyone with its secret could otherwise pay it hours later. */
  private Standing decline(Charge charge, String payment)
      throws StripeException, InterruptedException {
    Standing after = end(charge, payment);
    if (!(after instanceof GivenUp)) {
      return after;
    }
    Standing declined = new Declined();
    known.learn(charge.name(), payment, declined);
    return declined;
  }

  Standing end(Charge charge, String payment) throws StripeException, InterruptedException {
    try {
      return learn(charge, client.cancel(payment));
    } catch (InvalidRequestException e) {
      return learn(charge, intentOf(e, payment));
    }
  }

  Standing capture(Charge charge) throws StripeException, InterruptedException {
    try {
      return learn(charge, client.capture(charge.payment()));
    } catch (InvalidRequestException e) {
      return learn(charge, intentOf(e, charge.payment()));
    } catch (CardException e) {
      return learn(charge, client.read(charge.payment()));
    }
  }

  Standing returned(Charge charge, String payment)
      throws StripeException, InterruptedException {
    PaymentIntent intent = client.read(payment);
    Standing standing = learn(charge, intent);
    if (!(standing instanceof Taken)) {
      return standing;
    }
    String refund = refunds.whole(charge, intent);
    if (refund == null) {
      return standing;
    }
    Standing returned = new Returned(payment, refund);
    known.learn(charge.name(), payment, returned);
    return returned;
  }

  /** Stripe rejects a step that comes too late, and includes the payment's state in the error. */
  private PaymentIntent intentOf(InvalidRequestException late, String payment)
      throws StripeException, InterruptedException {
    PaymentIntent now = intentIn(late);
    if (now == null && !UNEXPECTED.equals(late.getCode())) {
      throw late;
    }
    return now == null ? client.read(payment) : now;
  }

  private static @Nullable PaymentIntent intentIn(InvalidRequestException late) {
    StripeError error = late.getStripeError();
    return error == null || !UNEXPECTED.equals(error.getCode()) ? null : error.getPaymentIntent();
  }

  Standing learn(Charge charge, PaymentIntent intent) {
    if (intent.getLivemode() != (mode == Mode.LIVE)) {
      throw new IllegalStateException("the mode of Stripe's response does not match the keys");
    }
    Standing standing = standing(charge, intent);
    known.learn(charge.name(), intent.getId(), standing);
    return standing;
  }

  private static Standing standing(Charge charge, PaymentIntent intent) {
    String payment = intent.getId();
    return switch (intent.getStatus()) {
      case "requires_capture" -> new Authorised(payment);
      case "succeeded" -> new Taken(payment);
      case "canceled" -> new GivenUp(payment);
      case "requires_action" -> new AwaitsBuyer(intent.getClientSecret());
      case UNPAID ->
          intent.getLastPaymentError() == null
              ? new Pending()
              : payment.equals(charge.payment()) ? new GivenUp(payment) : new Declined();
      // Also words that Stripe may have one day.
      default -> new Pending();
    };
  }
}
