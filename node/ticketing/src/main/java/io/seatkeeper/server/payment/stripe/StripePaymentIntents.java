package io.seatkeeper.server.payment.stripe;

import com.stripe.exception.CardException;
import com.stripe.exception.InvalidRequestException;
import com.stripe.exception.StripeException;
import com.stripe.model.PaymentIntent;
import com.stripe.model.StripeError;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.order.PaymentAttempt;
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
import io.seatkeeper.server.payment.method.PaymentMethod;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves Stripe's payment intents through their life cycle, and caches the status after each step.
 */
record StripePaymentIntents(
    Mode mode,
    AccountErrorCounter counter,
    StripeApiClient client,
    StripeRefunds refunds,
    PaymentStatusCache cache) {
  private static final Logger LOG = LoggerFactory.getLogger(StripePaymentIntents.class);

  /** A bank may take this long, and no buyer should be charged after the seats are gone. */
  private static final long MIN_REMAINING_MILLIS = 8_000;

  private static final String MISSING = "resource_missing";
  private static final String CARD_ERROR = "card_error";
  private static final String UNPAID = "requires_payment_method";
  private static final String UNEXPECTED = "payment_intent_unexpected_state";

  /**
   * Authorises a payment with a card, unless one has already been tried.
   *
   * @param payment the ID of the order's payment; empty if none is known
   */
  Standing authorise(Charge charge, String payment, Card card, List<PaymentMethod> methods)
      throws StripeException, InterruptedException {
    PaymentIntentOptions options = new PaymentIntentOptions(methods);
    PaymentIntent intent =
        payment.isEmpty() ? create(charge, options) : client.fetchPayment(payment);
    cache.invalidate(charge.name(), intent.getId());
    boolean isUnattempted = isUnattempted(charge, intent);
    boolean mayEnd = charge.name().difference().isEmpty();
    if (isUnattempted && mayEnd && charge.remainingMillis() < MIN_REMAINING_MILLIS) {
      throw NotDoneException.tooLate();
    }
    if (isUnattempted) {
      return confirm(charge, intent, card, options);
    }
    return resolve(charge, intent);
  }

  /** Caches the status and the method of a payment that may have been confirmed elsewhere. */
  Standing resolve(Charge charge, PaymentIntent intent)
      throws StripeException, InterruptedException {
    if ((intent.getPaymentMethodObject() != null || intent.getPaymentMethodTypes().size() > 1)
        && intent.getPaymentMethod() != null
        && charge.payment().isEmpty()
        && cache.attemptOf(charge.name()).isNone()) {
      PaymentIntent fullIntent =
          intent.getPaymentMethodObject() == null
              ? client.fetchPaymentWithMethod(intent.getId())
              : intent;
      var method = fullIntent.getPaymentMethodObject();
      if (method != null && PaymentMethod.fromApiName(method.getType()) != null) {
        cache.putAttempt(charge.name(), new PaymentAttempt(intent.getId(), method.getType()));
      }
    }
    Standing standing = cacheStatus(charge, intent);
    return standing instanceof Declined ? cancelDeclined(charge, intent.getId()) : standing;
  }

  private PaymentIntent create(Charge charge, PaymentIntentOptions options)
      throws StripeException, InterruptedException {
    try {
      return client.createPayment(charge, options);
    } catch (InvalidRequestException e) {
      throw rejection(e, options);
    }
  }

  private Standing confirm(
      Charge charge, PaymentIntent intent, Card card, PaymentIntentOptions options)
      throws StripeException, InterruptedException {
    String payment = intent.getId();
    try {
      if (!options.matches(intent)) {
        // An earlier attempt with another form has got no further than creating the payment.
        client.update(payment, options);
      }
      PaymentIntent confirmedIntent = client.confirm(payment, card.number(), options);
      counter.onKnownToken();
      return resolve(charge, confirmedIntent);
    } catch (CardException e) {
      counter.onKnownToken();
      LOG.debug("{} was declined: {}", charge.name(), e.getCode());
      return cancelDeclined(charge, payment);
    } catch (InvalidRequestException e) {
      if (MISSING.equals(e.getCode())) {
        counter.onUnknownToken(charge.name(), e);
        throw NotDoneException.unknownToken();
      }
      PaymentIntent reportedIntent = intentInError(e);
      PaymentIntent now = reportedIntent == null ? client.fetchPayment(payment) : reportedIntent;
      if (isUnattempted(charge, now)) {
        throw rejection(e, options);
      }
      // Otherwise another node has used the same token a moment ago, or this attempt has failed.
      StripeError error = now.getLastPaymentError();
      if (error != null && !CARD_ERROR.equals(error.getType()) && reportedIntent == null) {
        counter.onPaymentRejected(e);
      }
      return resolve(charge, now);
    }
  }

  /** A payment whose buyer has given up at the bank can look like a new one, without any error. */
  private boolean isUnattempted(Charge charge, PaymentIntent intent) {
    return intent.getStatus().equals(UNPAID)
        && intent.getLastPaymentError() == null
        && !cache.hasReachedBank(charge.name(), intent.getId());
  }

  /**
   * Counts a rejection that is no fault of the card. The order stays open, and nobody has the
   * payment's secret yet, so the buyer can try again.
   */
  private NotDoneException rejection(InvalidRequestException e, PaymentIntentOptions options) {
    if (!options.isCardsOnly() && String.valueOf(e.getParam()).startsWith("payment_method_types")) {
      counter.onMethodRejected(e);
      return NotDoneException.methodUnavailable();
    }
    counter.onPaymentRejected(e);
    return NotDoneException.refused();
  }

  /** Cancels a declined payment: anyone with its secret could otherwise pay it hours later. */
  private Standing cancelDeclined(Charge charge, String payment)
      throws StripeException, InterruptedException {
    Standing after = cancel(charge, payment);
    if (!(after instanceof GivenUp)) {
      return after;
    }
    Standing standing = new Declined();
    cache.put(charge.name(), payment, standing);
    return standing;
  }

  Standing cancel(Charge charge, String payment) throws StripeException, InterruptedException {
    try {
      return cacheStatus(charge, client.cancel(payment));
    } catch (InvalidRequestException e) {
      return cacheStatus(charge, intentAfterConflict(e, payment));
    }
  }

  Standing capture(Charge charge) throws StripeException, InterruptedException {
    try {
      return cacheStatus(charge, client.capture(charge.payment()));
    } catch (InvalidRequestException e) {
      return cacheStatus(charge, intentAfterConflict(e, charge.payment()));
    } catch (CardException e) {
      return cacheStatus(charge, client.fetchPayment(charge.payment()));
    }
  }

  Standing refund(Charge charge, String payment) throws StripeException, InterruptedException {
    PaymentIntent intent = client.fetchPayment(payment);
    Standing standing = cacheStatus(charge, intent);
    if (!(standing instanceof Taken)) {
      return standing;
    }
    String refund = refunds.refundRemainder(charge, intent);
    if (refund == null) {
      return standing;
    }
    Standing result = new Returned(payment, refund);
    cache.put(charge.name(), payment, result);
    return result;
  }

  /** Stripe rejects a step that comes too late, and includes the payment's state in the error. */
  private PaymentIntent intentAfterConflict(InvalidRequestException conflict, String payment)
      throws StripeException, InterruptedException {
    PaymentIntent now = intentInError(conflict);
    if (now == null && !UNEXPECTED.equals(conflict.getCode())) {
      throw conflict;
    }
    return now == null ? client.fetchPayment(payment) : now;
  }

  private static @Nullable PaymentIntent intentInError(InvalidRequestException conflict) {
    StripeError error = conflict.getStripeError();
    return error == null || !UNEXPECTED.equals(error.getCode()) ? null : error.getPaymentIntent();
  }

  private Standing cacheStatus(Charge charge, PaymentIntent intent) {
    if (intent.getLivemode() != (mode == Mode.LIVE)) {
      throw new IllegalStateException("the mode of Stripe's response does not match the keys");
    }
    Standing standing = statusOf(charge, intent);
    cache.put(charge.name(), intent.getId(), standing);
    return standing;
  }

  private Standing statusOf(Charge charge, PaymentIntent intent) {
    String payment = intent.getId();
    return switch (intent.getStatus()) {
      case "requires_capture" -> new Authorised(payment);
      case "succeeded" -> new Taken(payment);
      case "canceled" -> new GivenUp(payment);
      case "requires_action" -> new AwaitsBuyer(intent.getClientSecret());
      case UNPAID ->
          isUnattempted(charge, intent)
              ? new Pending()
              : payment.equals(charge.payment()) ? new GivenUp(payment) : new Declined();
      // Also words that Stripe may have one day.
      default -> new Pending();
    };
  }
}
