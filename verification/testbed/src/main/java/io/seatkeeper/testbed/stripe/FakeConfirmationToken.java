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

  static FakeConfirmationToken ofCard(FakeStripeCard card) {
    return new FakeConfirmationToken("card", card, List.of("card"), "manual", "");
  }

  boolean redirects() {
    return !method.equals("card") && !method.equals("link");
  }

  /** The error code with which Stripe would reject a confirmation; null for none. */
  @Nullable String mismatch(FakePaymentIntent intent, Map<String, String> form) {
    List<String> asked =
        form.entrySet().stream()
            .filter(field -> field.getKey().startsWith("payment_method_types["))
            .map(Map.Entry::getValue)
            .toList();
    boolean same =
        Set.copyOf(asked.isEmpty() ? intent.types : asked).equals(Set.copyOf(types))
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
