package io.seatkeeper.server.payment.stripe;

import com.stripe.exception.StripeException;
import com.stripe.model.PaymentIntent;
import com.stripe.model.Refund;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.order.PaymentAttempt;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.Charge;
import io.seatkeeper.server.payment.MadeRefund;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PaymentProvider.ListedAttempt;
import io.seatkeeper.server.payment.method.PaymentMethod;
import io.seatkeeper.server.payment.processing.PaymentClock;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Lists what Stripe has captured, refunded or may still take for orders. Only reads. */
public final class StripeStatement {
  /** An authorisation can be captured for a week. */
  private static final Duration CAPTURED_WITHIN = Duration.ofDays(7);

  /**
   * A payment. Amounts are in minor units.
   *
   * @param refunded including refunds that are under way
   * @param method its API name; empty for a card
   * @param pending whether it may still be paid at a bank or wallet; otherwise it is captured
   */
  public record ProviderPayment(
      OrderName order,
      String payment,
      Instant created,
      String currency,
      long amount,
      long refunded,
      String method,
      boolean pending) {}

  private StripeStatement() {}

  /**
   * The payments that may have been captured since a time, and those that were refunded since.
   *
   * @throws IOException when Stripe does not respond, or rejects the key
   */
  public static List<ProviderPayment> paymentsSince(
      StripeSettings settings, Instant since, TimeSource time)
      throws IOException, InterruptedException {
    PaymentClock clock = new PaymentClock(time, 1);
    StripeApiClient client =
        new StripeApiClient(
            settings.keys(),
            settings.api(),
            new StripePacing(settings.callsPerSecond(), clock::nanos),
            clock,
            new AccountErrorCounter(time));
    try {
      return read(client, since);
    } catch (StripeException e) {
      // Its message may repeat a part of the key.
      throw new IOException(
          e.getStatusCode() == null || e.getStatusCode() == 0
              ? "Stripe cannot be reached"
              : "Stripe responded with status " + e.getStatusCode());
    }
  }

  private static List<ProviderPayment> read(StripeApiClient client, Instant since)
      throws StripeException, InterruptedException {
    Instant from = since.minus(CAPTURED_WITHIN);
    Map<String, PaymentIntent> intents = new LinkedHashMap<>();
    client.paymentsWithMethods(from, null).forEach(intent -> intents.put(intent.getId(), intent));
    Map<String, List<Refund>> refunds =
        client.refundsSince(from).stream()
            .filter(refund -> refund.getPaymentIntent() != null)
            .collect(
                Collectors.groupingBy(
                    Refund::getPaymentIntent, LinkedHashMap::new, Collectors.toList()));
    for (Map.Entry<String, List<Refund>> ofPayment : refunds.entrySet()) {
      if (!intents.containsKey(ofPayment.getKey())) {
        PaymentIntent olderIntent = client.fetchPayment(ofPayment.getKey());
        boolean hasMethod =
            StaleAuthorisationSweep.orderNameOf(olderIntent) != null
                && olderIntent.getPaymentMethodTypes().size() > 1;
        intents.put(
            olderIntent.getId(),
            hasMethod ? client.fetchPaymentWithMethod(olderIntent.getId()) : olderIntent);
        ofPayment.setValue(client.listRefunds(ofPayment.getKey()));
      }
    }
    List<ProviderPayment> payments = new ArrayList<>();
    for (PaymentIntent intent : intents.values()) {
      OrderName order = StaleAuthorisationSweep.orderNameOf(intent);
      boolean captured = intent.getStatus().equals("succeeded");
      if (order != null && (captured || isLiveAttempt(intent))) {
        String currency = intent.getCurrency().toUpperCase(Locale.ROOT);
        long refundedAmount =
            refunds.getOrDefault(intent.getId(), List.of()).stream()
                .map(refund -> StripeRefunds.toMadeRefund(refund, currency))
                .filter(refund -> refund.state() != MadeRefund.State.FAILED)
                .mapToLong(MadeRefund::amount)
                .sum();
        payments.add(
            new ProviderPayment(
                order,
                intent.getId(),
                Instant.ofEpochSecond(intent.getCreated()),
                currency,
                StripeAmount.toMinorUnits(currency, intent.getAmount()),
                refundedAmount,
                methodOf(intent),
                !captured));
      }
    }
    return payments;
  }

  static List<ListedAttempt> attemptsBetween(
      StripeApiClient client, Mode mode, Instant from, Instant to)
      throws StripeException, InterruptedException {
    List<ListedAttempt> attempts = new ArrayList<>();
    for (PaymentIntent intent : client.paymentsWithMethods(from, to)) {
      OrderName order = StaleAuthorisationSweep.orderNameOf(intent);
      if (order != null && isLiveAttempt(intent)) {
        String currency = intent.getCurrency().toUpperCase(Locale.ROOT);
        Charge charge =
            new Charge(
                order,
                mode,
                intent.getMetadata().getOrDefault(StripeApiClient.PAYMENT, ""),
                currency,
                StripeAmount.toMinorUnits(currency, intent.getAmount()),
                intent.getId(),
                0);
        attempts.add(
            new ListedAttempt(
                charge, new PaymentAttempt(intent.getId(), methodOf(intent)), returnUrlOf(intent)));
      }
    }
    return attempts;
  }

  /** A declined payment has no method any more. */
  private static boolean isLiveAttempt(PaymentIntent intent) {
    return !methodOf(intent).isEmpty() && !intent.getStatus().equals("canceled");
  }

  private static String methodOf(PaymentIntent intent) {
    var method = intent.getPaymentMethodObject();
    return method == null || PaymentMethod.fromApiName(method.getType()) == null
        ? ""
        : method.getType();
  }

  private static String returnUrlOf(PaymentIntent intent) {
    return Optional.ofNullable(intent.getNextAction())
        .map(PaymentIntent.NextAction::getRedirectToUrl)
        .map(PaymentIntent.NextAction.RedirectToUrl::getReturnUrl)
        .orElse("");
  }
}
