package io.seatkeeper.server.payment.stripe;

import com.stripe.model.PaymentIntent;
import io.seatkeeper.server.payment.Charge;
import io.seatkeeper.server.payment.method.PaymentMethod;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The options of a payment that must equal those of the buyer's form, because Stripe compares them.
 *
 * @param methods the form's methods beside cards, sorted so that equal forms make equal requests
 */
record PaymentIntentOptions(List<PaymentMethod> methods) {
  private static final String CARD = "card";
  private static final String CAPTURE_METHOD = "capture_method";
  private static final String MANUAL = "manual";

  PaymentIntentOptions {
    methods = methods.stream().sorted().toList();
  }

  boolean isCardsOnly() {
    return methods.isEmpty();
  }

  /** The capture methods follow from the types, so they need no comparison. */
  boolean matches(PaymentIntent intent) {
    return Set.copyOf(types()).equals(Set.copyOf(intent.getPaymentMethodTypes()));
  }

  private List<String> types() {
    return Stream.concat(Stream.of(CARD), methods.stream().map(PaymentMethod::apiName)).toList();
  }

  /** The parameters that set these options. A card is always captured separately. */
  Map<String, Object> toParams() {
    Map<String, Object> params = new LinkedHashMap<>();
    params.put("payment_method_types", types());
    // Manual capture for the whole payment would exclude the immediate methods.
    params.put(CAPTURE_METHOD, isCardsOnly() ? MANUAL : "automatic");
    if (!isCardsOnly()) {
      Map<String, Object> separate = new LinkedHashMap<>();
      separate.put(CARD, Map.of(CAPTURE_METHOD, MANUAL));
      methods.stream()
          .filter(method -> !method.isImmediate())
          .forEach(method -> separate.put(method.apiName(), Map.of(CAPTURE_METHOD, MANUAL)));
      params.put("payment_method_options", separate);
    }
    return params;
  }

  /** The options of every other form that could pay a charge, the most likely first. */
  List<PaymentIntentOptions> alternatives(Charge charge) {
    List<PaymentIntentOptions> all = new ArrayList<>(List.of(new PaymentIntentOptions(List.of())));
    for (PaymentMethod method : PaymentMethod.values()) {
      if (method.accepts(charge.currency(), charge.amount())) {
        all.addAll(all.stream().map(options -> options.with(method)).toList());
      }
    }
    return all.stream()
        .filter(other -> !other.equals(this))
        .sorted(Comparator.comparingLong(other -> other.isCardsOnly() ? 0 : distanceTo(other)))
        .toList();
  }

  private PaymentIntentOptions with(PaymentMethod method) {
    return new PaymentIntentOptions(Stream.concat(methods.stream(), Stream.of(method)).toList());
  }

  private long distanceTo(PaymentIntentOptions other) {
    return Stream.of(PaymentMethod.values())
        .filter(method -> methods.contains(method) != other.methods.contains(method))
        .count();
  }
}
