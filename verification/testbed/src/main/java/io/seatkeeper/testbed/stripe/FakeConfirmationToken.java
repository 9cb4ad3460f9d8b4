package io.seatkeeper.testbed.stripe;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a Payment Element has collected, and the options that its payment must have.
 *
 * @param method the chosen one of {@code types}
 * @param card the behaviour of the buyer's card or account
 */
record FakeConfirmationToken(
    String method,
    FakeStripeCard card,
    List<String> types,
    String captureMethod,
    String returnUrl) {
  private static final Map<String, FakeStripeCard> TEST_CARDS =
      Map.of(
          "pm_card_bypassPending",
          FakeStripeCard.GOOD,
          "pm_card_visa_chargeDeclined",
          FakeStripeCard.DECLINED,
          "pm_card_threeDSecure2Required",
          FakeStripeCard.APPROVED);

  static FakeConfirmationToken ofCard(FakeStripeCard card) {
    return new FakeConfirmationToken("card", card, List.of("card"), "manual", "");
  }

  /**
   * A token of Stripe's test helper; null if the request is invalid. No form has fixed its options.
   */
  static @Nullable FakeConfirmationToken ofTestHelper(Map<String, String> form) {
    String method = form.getOrDefault("payment_method_data[type]", "card");
    FakeStripeCard card =
        method.equals("card")
            ? TEST_CARDS.get(form.getOrDefault("payment_method", ""))
            : FakeStripeCard.GOOD;
    List<String> requiredFields =
        switch (method) {
          case "bancontact", "eps" -> List.of("[name]");
          case "klarna" -> List.of("[email]", "[address][country]");
          default -> List.of();
        };
    boolean complete =
        requiredFields.stream()
            .allMatch(field -> form.containsKey("payment_method_data[billing_details]" + field));
    return card == null || !complete
        ? null
        : new FakeConfirmationToken(
            method, card, List.of(), "", form.getOrDefault("return_url", ""));
  }

  boolean redirects() {
    return !method.equals("card") && !method.equals("link");
  }

  /** The error code with which Stripe would reject it for a payment; null for none. */
  @Nullable String mismatch(FakePaymentOptions options) {
    boolean same =
        types.isEmpty()
            || (Set.copyOf(options.types()).equals(Set.copyOf(types))
                && options.captureMethod().equals(captureMethod));
    if (!same || !options.types().contains(method)) {
      return "payment_intent_invalid_parameter";
    }
    return redirects() && returnUrl.isEmpty() ? "parameter_missing" : null;
  }
}
