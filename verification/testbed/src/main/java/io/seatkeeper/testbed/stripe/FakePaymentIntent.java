package io.seatkeeper.testbed.stripe;

import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A PaymentIntent in the fake Stripe. Guarded by its account's lock. */
final class FakePaymentIntent {
  final String id;
  final long amount;
  final String currency;
  final Map<String, String> metadata;
  final boolean live;
  final List<Map<String, @Nullable Object>> refunds = new ArrayList<>();
  String status = "requires_payment_method";
  @Nullable FakeStripeCard card;
  @Nullable FakeConfirmationToken token;
  FakePaymentOptions options = FakePaymentOptions.DEFAULT;
  String bankUrl = "";
  boolean needsCapture = true;
  boolean declined;
  boolean disputed;

  FakePaymentIntent(
      String id, long amount, String currency, Map<String, String> metadata, boolean live) {
    this.id = id;
    this.amount = amount;
    this.currency = currency;
    this.metadata = metadata;
    this.live = live;
  }

  /** Reads a payment that needs nothing more from its buyer, with its method expanded. */
  static FakePaymentIntent fromJson(JsonObject json) {
    Map<String, String> metadata = new TreeMap<>();
    json.getJsonObject("metadata")
        .forEach(entry -> metadata.put(entry.getKey(), (String) entry.getValue()));
    FakePaymentIntent intent =
        new FakePaymentIntent(
            json.getString("id"),
            json.getLong("amount"),
            json.getString("currency"),
            metadata,
            json.getBoolean("livemode"));
    intent.status = json.getString("status");
    String captureMethod = json.getString("capture_method");
    List<String> types =
        json.getJsonArray("payment_method_types").stream().map(String.class::cast).toList();
    intent.options = new FakePaymentOptions(types, captureMethod, Set.of());
    intent.declined = json.getValue("last_payment_error") != null;
    if (json.getValue("payment_method") instanceof JsonObject method) {
      intent.card = FakeStripeCard.GOOD;
      intent.token =
          new FakeConfirmationToken(
              method.getString("type"), intent.card, types, captureMethod, "");
    }
    return intent;
  }

  String clientSecret() {
    return id + "_secret_" + Integer.toHexString(id.hashCode());
  }

  /** Includes pending refunds. */
  long refundedAmount() {
    return refunds.stream()
        .filter(refund -> !"failed".equals(refund.get("status")))
        .mapToLong(refund -> (Long) refund.getOrDefault("amount", 0L))
        .sum();
  }

  boolean isOneOf(String... states) {
    return List.of(states).contains(status);
  }

  boolean redirects() {
    return token != null && token.redirects();
  }

  /** Expands the payment method if a request asks for that. */
  Map<String, @Nullable Object> toExpandedJsonMap(Map<String, String> form) {
    Map<String, @Nullable Object> document = toJsonMap();
    if (token != null
        && !declined
        && form.getOrDefault("expand[0]", "").endsWith("payment_method")) {
      document.put(
          "payment_method",
          Map.of("id", "pm_" + id, "object", "payment_method", "type", token.method()));
    }
    return document;
  }

  Map<String, @Nullable Object> toJsonMap() {
    Map<String, @Nullable Object> document = new LinkedHashMap<>();
    document.put("id", id);
    document.put("object", "payment_intent");
    document.put("created", 1_790_000_000);
    document.put("amount", amount);
    document.put("amount_capturable", isOneOf("requires_capture") ? amount : 0);
    document.put("amount_received", isOneOf("succeeded") ? amount : 0);
    document.put("currency", currency);
    document.put("capture_method", options.captureMethod());
    document.put("status", status);
    document.put("client_secret", clientSecret());
    document.put("latest_charge", card == null ? null : "ch_" + id);
    document.put(
        "last_payment_error",
        declined ? Map.of("type", "card_error", "code", "card_declined") : null);
    document.put("next_action", isOneOf("requires_action") ? nextAction() : null);
    document.put("payment_method_types", options.types());
    document.put("payment_method", token == null || declined ? null : "pm_" + id);
    document.put("metadata", metadata);
    document.put("livemode", live);
    return document;
  }

  private Map<String, Object> nextAction() {
    return token != null && token.redirects()
        ? Map.of(
            "type",
            "redirect_to_url",
            "redirect_to_url",
            Map.of("url", bankUrl, "return_url", token.returnUrl()))
        : Map.of("type", "use_stripe_sdk");
  }
}
