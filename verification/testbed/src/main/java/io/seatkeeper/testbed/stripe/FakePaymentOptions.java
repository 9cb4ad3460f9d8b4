package io.seatkeeper.testbed.stripe;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The methods of a payment, and how each is captured.
 *
 * @param manualTypes the methods that are captured separately, whatever {@code captureMethod} says
 */
record FakePaymentOptions(List<String> types, String captureMethod, Set<String> manualTypes) {
  /** Those of a payment whose request sets none. */
  static final FakePaymentOptions DEFAULT =
      new FakePaymentOptions(List.of("card"), "automatic_async", Set.of());

  private static final Pattern PARAMETER =
      Pattern.compile(
          "capture_method|payment_method_types\\[\\d+]"
              + "|payment_method_options\\[(card|link|paypal|klarna)]\\[capture_method]");

  /** The methods that cannot be authorised and captured separately. */
  private static final Set<String> IMMEDIATE = Set.of("ideal", "bancontact", "eps", "twint");

  private static final Set<String> SEPARATE = Set.of("card", "link", "paypal", "klarna");

  /** Whether a request's parameter sets one of these options. */
  static boolean isParameter(String name) {
    return PARAMETER.matcher(name).matches();
  }

  /** These options, with those that a request sets. */
  FakePaymentOptions changedBy(Map<String, String> form) {
    List<String> newTypes =
        form.entrySet().stream()
            .filter(field -> field.getKey().startsWith("payment_method_types["))
            .map(Map.Entry::getValue)
            .toList();
    return new FakePaymentOptions(
        newTypes.isEmpty() ? types : newTypes,
        form.getOrDefault("capture_method", captureMethod),
        SEPARATE.stream()
            .filter(type ->
                manualTypes.contains(type)
                    || "manual"
                        .equals(form.get("payment_method_options[" + type + "][capture_method]")))
            .collect(Collectors.toSet()));
  }

  /** Stripe's rejection of these options for a payment; null if it accepts them. */
  @Nullable FakeStripeResponse rejection(
      String currency, long amount, FakeStripeDashboard dashboard) {
    if (!dashboard.takesAll(types)) {
      return FakeStripeResponse.inactiveMethod();
    }
    if (!types.stream().allMatch(type -> isPossible(type, currency))) {
      return FakeStripeResponse.invalidRequest("payment_intent_invalid_parameter");
    }
    return types.contains("twint") && amount > 500_000
        ? FakeStripeResponse.invalidRequest("amount_too_large")
        : null;
  }

  private boolean isPossible(String type, String currency) {
    return SEPARATE.contains(type)
        || (IMMEDIATE.contains(type)
            && !isManual(type)
            && currency.equals(type.equals("twint") ? "chf" : "eur"));
  }

  boolean isManual(String type) {
    return captureMethod.equals("manual") || manualTypes.contains(type);
  }
}
