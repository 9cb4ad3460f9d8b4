package io.seatkeeper.server.payment.stripe;

import com.stripe.StripeClient;
import com.stripe.param.ConfirmationTokenCreateParams;
import io.seatkeeper.server.payment.Card;
import io.seatkeeper.server.payment.method.AccountException;
import io.seatkeeper.server.payment.method.PaymentMethod;
import java.util.Map;

/** Does in a sandbox what Stripe's script does in a buyer's browser. */
final class SandboxBuyer {
  /** Its money is available at once, so that refunds need no balance. */
  static final String GOOD_CARD = "pm_card_bypassPending";

  static final String DECLINED_CARD = "pm_card_visa_chargeDeclined";
  static final String CHALLENGED_CARD = "pm_card_threeDSecure2Required";

  private static final String RETURN_URL = "https://example.com/";

  private final StripeClient client;

  SandboxBuyer(StripeSettings settings) {
    this.client =
        StripeApiClient.connect(settings.keys(), settings.api(), StripeApiClient.STEP_TIMEOUT);
  }

  Card cardToken(String testCard) throws AccountException {
    return create(ConfirmationTokenCreateParams.builder().setPaymentMethod(testCard));
  }

  Card methodToken(PaymentMethod method, String currency) throws AccountException {
    // Klarna requires a buyer whose country has the currency.
    String country = currency.equals("EUR") ? "DE" : currency.substring(0, 2);
    Map<String, Object> billing =
        Map.of(
            "name",
            "Test Buyer",
            "email",
            "buyer@example.com",
            "address",
            Map.of("country", country));
    return create(
        ConfirmationTokenCreateParams.builder()
            .putExtraParam(
                "payment_method_data",
                Map.of("type", method.apiName(), "billing_details", billing)));
  }

  private Card create(ConfirmationTokenCreateParams.Builder builder) throws AccountException {
    ConfirmationTokenCreateParams params = builder.setReturnUrl(RETURN_URL).build();
    return new Card(
        StripeAccount.call(
                "write access to Confirmation Tokens",
                () -> client.v1().testHelpers().confirmationTokens().create(params))
            .text("id"));
  }

  /** The page on which a payment is approved; empty if there is none. */
  String redirectUrl(String payment) throws AccountException {
    return StripeAccount.call(
            "write access to PaymentIntents", () -> client.v1().paymentIntents().retrieve(payment))
        .object("next_action")
        .object("redirect_to_url")
        .text("url");
  }
}
