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
  /** The methods that cannot be authorised and captured separately. */
  private static final Set<String> IMMEDIATE = Set.of("ideal", "bancontact", "eps", "twint");

  private static final Set<String> SEPARATE = Set.of("card", "link", "paypal", "klarna");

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

  /** Gives a test helper's token the options of its confirmation. */
  FakeConfirmationToken usedFor(FakePaymentIntent intent, Map<String, String> form) {
    return types.isEmpty()
        ? new FakeConfirmationToken(
            method,
            card,
            typesOf(intent, form),
            form.getOrDefault("capture_method", intent.captureMethod),
            returnUrl)
        : this;
  }

  private static List<String> typesOf(FakePaymentIntent intent, Map<String, String> form) {
    List<String> types =
        form.entrySet().stream()
            .filter(field -> field.getKey().startsWith("payment_method_types["))
            .map(Map.Entry::getValue)
            .toList();
    return types.isEmpty() ? intent.types : types;
  }

  boolean redirects() {
    return !method.equals("card") && !method.equals("link");
  }

  /** The error code with which Stripe would reject a confirmation; null for none. */
  @Nullable String mismatch(FakePaymentIntent intent, Map<String, String> form) {
    boolean same =
        Set.copyOf(typesOf(intent, form)).equals(Set.copyOf(types))
            && form.getOrDefault("capture_method", intent.captureMethod).equals(captureMethod);
    if (!same
        || !types.contains(method)
        || !types.stream().allMatch(type -> isPossible(type, intent, form))) {
      return "payment_intent_invalid_parameter";
    }
    if (types.contains("twint") && intent.amount > 500_000) {
      return "amount_too_large";
    }
    return redirects() && returnUrl.isEmpty() ? "parameter_missing" : null;
  }

  private boolean isPossible(String type, FakePaymentIntent intent, Map<String, String> form) {
    return SEPARATE.contains(type)
        || (IMMEDIATE.contains(type)
            && !isManual(type, form)
            && intent.currency.equals(type.equals("twint") ? "chf" : "eur"));
  }

  /** Whether a confirmation asks for a separate capture of a method. */
  boolean isManual(String type, Map<String, String> form) {
    return "manual"
        .equals(
            form.getOrDefault(
                "payment_method_options[" + type + "][capture_method]", captureMethod));
  }
}
