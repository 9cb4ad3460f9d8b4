package io.seatkeeper.server.payment.stripe;

import com.stripe.exception.StripeException;
import com.stripe.model.PaymentIntent;
import com.stripe.model.Refund;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.MadeRefund;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PaymentClock;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Lists what Stripe has captured and refunded for orders. Only reads. */
public final class StripeStatement {
  /** An authorisation can be captured for a week. */
  private static final Duration CAPTURED_WITHIN = Duration.ofDays(7);

  /**
   * A captured payment. Amounts are in minor units.
   *
   * @param refunded including refunds that are under way
   */
  public record ProviderPayment(
      OrderName order,
      String payment,
      Instant created,
      String currency,
      long amount,
      long refunded) {}

  private StripeStatement() {}

  /**
   * The payments that may have been captured since a time, and those that were refunded since.
   *
   * @throws IOException when Stripe does not respond, or rejects the key
   */
  public static List<ProviderPayment> paymentsSince(
      StripeSettings settings, Instant since, TimeSource time)
      throws IOException, InterruptedException {
    StripeApiClient client =
        new StripeApiClient(
            settings.keys(),
            settings.api(),
            settings.callsPerSecond(),
            new PaymentClock(time, 1),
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
    client.paymentsSince(from).forEach(intent -> intents.put(intent.getId(), intent));
    Map<String, List<Refund>> refunds =
        client.refundsSince(from).stream()
            .filter(refund -> refund.getPaymentIntent() != null)
            .collect(
                Collectors.groupingBy(
                    Refund::getPaymentIntent, LinkedHashMap::new, Collectors.toList()));
    for (Map.Entry<String, List<Refund>> ofPayment : refunds.entrySet()) {
      if (!intents.containsKey(ofPayment.getKey())) {
        intents.put(ofPayment.getKey(), client.fetchPayment(ofPayment.getKey()));
        ofPayment.setValue(client.listRefunds(ofPayment.getKey()));
      }
    }
    List<ProviderPayment> payments = new ArrayList<>();
    for (PaymentIntent intent : intents.values()) {
      OrderName order = StaleAuthorisationSweep.orderNameOf(intent);
      if (order != null && intent.getStatus().equals("succeeded")) {
        String currency = intent.getCurrency().toUpperCase(Locale.ROOT);
        long refunded =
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
                refunded));
      }
    }
    return payments;
  }
}
