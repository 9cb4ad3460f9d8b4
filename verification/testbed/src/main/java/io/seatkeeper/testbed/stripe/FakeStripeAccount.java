package io.seatkeeper.testbed.stripe;

import static io.seatkeeper.testbed.stripe.FakeStripeResponse.error;
import static io.seatkeeper.testbed.stripe.FakeStripeResponse.invalidRequest;
import static io.seatkeeper.testbed.stripe.FakeStripeResponse.ok;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** An account in the fake Stripe: its payments and their allowed state transitions. */
final class FakeStripeAccount {
  private static final Pattern STATUS = Pattern.compile("status:'(\\w+)'");
  private static final Pattern NOTED = Pattern.compile("metadata\\['(\\w+)']:'([^']*)'");
  private static final String ID = "pi_";
  private static final String METADATA = "metadata[";
  private static final Set<String> FOR_CREATION = Set.of("amount", "currency");

  private static final Executor LATER =
      CompletableFuture.delayedExecutor(30, TimeUnit.MILLISECONDS, Thread::startVirtualThread);

  private final boolean live;
  private final String url;
  private final FakeStripeDashboard dashboard;
  private final Map<String, FakePaymentIntent> payments = new LinkedHashMap<>();
  private final Map<String, FakeConfirmationToken> tokens = new HashMap<>();
  private final Set<String> usedTokens = new HashSet<>();
  private final FakeStripeEvents events;
  private int lastId;
  private long minAmount = 1;
  private boolean balanceEmpty;
  private boolean takesOptionsAtConfirmation;

  FakeStripeAccount(boolean live, String url, FakeStripeDashboard dashboard) {
    this.dashboard = dashboard;
    this.url = url;
    this.live = live;
    this.events = new FakeStripeEvents(live);
  }

  FakeStripeEvents events() {
    return events;
  }

  private void emitIntentEvent(String type, FakePaymentIntent intent) {
    events.emit("payment_intent." + type, intent.toJsonMap(), null);
  }

  /** A token, as Stripe's script makes it in the browser. */
  synchronized String createToken(FakeConfirmationToken confirmationToken) {
    String token = "ctoken_" + ++lastId;
    tokens.put(token, confirmationToken);
    return token;
  }

  FakeStripeResponse createTestToken(Map<String, String> form) {
    FakeConfirmationToken token = FakeConfirmationToken.ofTestHelper(form);
    return token == null
        ? invalidRequest("parameter_missing")
        : ok(Map.of("id", createToken(token), "object", "confirmation_token"));
  }

  synchronized Collection<FakePaymentIntent> payments() {
    return List.copyOf(payments.values());
  }

  /** Takes over another fake's payments and refunds, in the form in which its API lists them. */
  synchronized void load(JsonArray intents, JsonArray refunds) {
    for (int i = intents.size() - 1; i >= 0; i--) {
      FakePaymentIntent intent = FakePaymentIntent.fromJson(intents.getJsonObject(i));
      payments.put(intent.id, intent);
      reserveId(intent.id);
    }
    for (int i = refunds.size() - 1; i >= 0; i--) {
      JsonObject refund = refunds.getJsonObject(i);
      Map<String, @Nullable Object> copy = new LinkedHashMap<>(refund.getMap());
      copy.put("amount", refund.getLong("amount"));
      Objects.requireNonNull(payments.get(refund.getString("payment_intent"))).refunds.add(copy);
      reserveId(refund.getString("id"));
    }
  }

  private void reserveId(String id) {
    lastId = Math.max(lastId, Integer.parseInt(id.substring(id.indexOf('_') + 1)));
  }

  synchronized void setMinAmount(long amount) {
    minAmount = amount;
  }

  synchronized void setBalanceEmpty(boolean empty) {
    balanceEmpty = empty;
  }

  synchronized FakeStripeResponse createIntent(Map<String, String> form) {
    Map<String, String> metadata = new TreeMap<>();
    for (Map.Entry<String, String> field : form.entrySet()) {
      String name = field.getKey();
      if (name.startsWith(METADATA)) {
        metadata.put(name.substring(METADATA.length(), name.length() - 1), field.getValue());
      } else if (!FOR_CREATION.contains(name) && !FakePaymentOptions.isParameter(name)) {
        return invalidRequest("parameter_unknown");
      }
    }
    String amount = form.getOrDefault("amount", "");
    if (!amount.matches("[1-9][0-9]{0,7}")
        || !form.getOrDefault("currency", "").matches("[a-z]{3}")) {
      return invalidRequest("parameter_invalid_integer");
    }
    if (Long.parseLong(amount) < minAmount) {
      return invalidRequest("amount_too_small");
    }
    String currency = form.getOrDefault("currency", "");
    FakePaymentOptions options = FakePaymentOptions.DEFAULT.changedBy(form);
    FakeStripeResponse rejection = options.rejection(currency, Long.parseLong(amount), dashboard);
    if (rejection != null) {
      return rejection;
    }
    String id = ID + ++lastId;
    FakePaymentIntent intent =
        new FakePaymentIntent(id, Long.parseLong(amount), currency, metadata, live);
    intent.options = options;
    payments.put(id, intent);
    return ok(intent.toJsonMap());
  }

  synchronized FakeStripeResponse updateIntent(String id, Map<String, String> form) {
    FakePaymentIntent intent = payments.get(id);
    if (intent == null) {
      return notFound();
    }
    if (!form.keySet().stream().allMatch(FakePaymentOptions::isParameter)) {
      return invalidRequest("parameter_unknown");
    }
    if (!intent.isOneOf("requires_payment_method")) {
      return unexpectedState(intent);
    }
    FakePaymentOptions options = intent.options.changedBy(form);
    FakeStripeResponse rejection = options.rejection(intent.currency, intent.amount, dashboard);
    if (rejection != null) {
      return rejection;
    }
    intent.options = options;
    return ok(intent.toJsonMap());
  }

  synchronized void allowOptionsAtConfirmation() {
    takesOptionsAtConfirmation = true;
  }

  synchronized FakeStripeResponse retrieveIntent(String id, Map<String, String> form) {
    FakePaymentIntent intent = payments.get(id);
    return intent == null ? notFound() : ok(intent.toExpandedJsonMap(form));
  }

  private static FakeStripeResponse notFound() {
    return error(404, "invalid_request_error", "resource_missing", null);
  }

  private static FakeStripeResponse unexpectedState(FakePaymentIntent intent) {
    return error(
        400, "invalid_request_error", "payment_intent_unexpected_state", intent.toJsonMap());
  }

  synchronized FakeStripeResponse confirm(String id, Map<String, String> form) {
    FakePaymentIntent intent = payments.get(id);
    if (intent == null) {
      return notFound();
    }
    if (!intent.isOneOf("requires_payment_method")) {
      return unexpectedState(intent);
    }
    if (!takesOptionsAtConfirmation
        && form.keySet().stream().anyMatch(FakePaymentOptions::isParameter)) {
      return invalidRequest("parameter_unknown");
    }
    String token = form.getOrDefault("confirmation_token", "");
    FakeConfirmationToken confirmationToken = tokens.get(token);
    if (confirmationToken == null) {
      return invalidRequest("resource_missing");
    }
    FakePaymentOptions options = intent.options.changedBy(form);
    FakeStripeResponse rejection = options.rejection(intent.currency, intent.amount, dashboard);
    if (rejection != null) {
      return rejection;
    }
    String mismatch = confirmationToken.mismatch(options);
    if (mismatch != null) {
      return invalidRequest(mismatch);
    }
    if (!usedTokens.add(token)) {
      return invalidRequest("confirmation_token_already_used");
    }
    FakeStripeCard card = confirmationToken.card();
    intent.card = card;
    intent.token = confirmationToken;
    intent.options = options;
    intent.needsCapture = options.isManual(confirmationToken.method());
    intent.declined = card == FakeStripeCard.DECLINED;
    if (intent.declined) {
      emitIntentEvent("payment_failed", intent);
      return error(402, "card_error", "card_declined", intent.toJsonMap());
    }
    if (card == FakeStripeCard.APPROVED || confirmationToken.redirects()) {
      intent.status = "requires_action";
      intent.bankUrl = url + "/bank.html#" + intent.clientSecret();
      emitIntentEvent("requires_action", intent);
    } else {
      accept(intent);
    }
    return ok(intent.toExpandedJsonMap(form));
  }

  private void accept(FakePaymentIntent intent) {
    intent.status = intent.needsCapture ? "requires_capture" : "succeeded";
    emitIntentEvent(intent.needsCapture ? "amount_capturable_updated" : "succeeded", intent);
  }

  synchronized @Nullable FakePaymentIntent withSecret(String secret) {
    FakePaymentIntent intent = payments.get(secret.replaceFirst("_secret_.*", ""));
    return intent != null && intent.clientSecret().equals(secret) ? intent : null;
  }

  /** Completes the bank's challenge; false if none is pending. */
  synchronized boolean approve(String secret, boolean approved) {
    FakePaymentIntent intent = withSecret(secret);
    if (intent == null || !intent.isOneOf("requires_action", "processing")) {
      return false;
    }
    intent.declined = !approved;
    if (approved) {
      accept(intent);
    } else {
      intent.status = "requires_payment_method";
      emitIntentEvent("payment_failed", intent);
    }
    return true;
  }

  synchronized boolean giveUp(String secret) {
    FakePaymentIntent intent = withSecret(secret);
    if (intent == null || !intent.isOneOf("requires_action")) {
      return false;
    }
    intent.status = "requires_payment_method";
    intent.card = null;
    intent.token = null;
    return true;
  }

  synchronized boolean startProcessing(String secret) {
    FakePaymentIntent intent = withSecret(secret);
    if (intent == null || !intent.isOneOf("requires_action")) {
      return false;
    }
    intent.status = "processing";
    emitIntentEvent("processing", intent);
    return true;
  }

  synchronized FakeStripeResponse capture(String id) {
    FakePaymentIntent intent = payments.get(id);
    if (intent == null) {
      return notFound();
    }
    if (!intent.isOneOf("requires_capture")) {
      return unexpectedState(intent);
    }
    intent.status = "succeeded";
    emitIntentEvent("succeeded", intent);
    if (intent.card == FakeStripeCard.DISPUTED) {
      dispute(intent, FakeStripeDispute.CHARGEBACK);
    }
    return ok(intent.toJsonMap());
  }

  /** The bank has changed its mind: the reservation is over. */
  synchronized FakeStripeResponse declineCapture(String id) {
    FakePaymentIntent intent = payments.get(id);
    if (intent == null) {
      return notFound();
    }
    if (!intent.isOneOf("requires_capture")) {
      return unexpectedState(intent);
    }
    intent.status = "canceled";
    return error(402, "card_error", "card_declined", intent.toJsonMap());
  }

  synchronized FakeStripeResponse cancel(String id) {
    FakePaymentIntent intent = payments.get(id);
    if (intent == null) {
      return notFound();
    }
    if (intent.isOneOf("succeeded", "canceled", "processing")) {
      return unexpectedState(intent);
    }
    intent.status = "canceled";
    emitIntentEvent("canceled", intent);
    return ok(intent.toJsonMap());
  }

  synchronized void dispute(FakePaymentIntent intent, FakeStripeDispute stage) {
    intent.disputed = !stage.allowsRefund();
    events.emit(stage.eventType(), stage.toJsonMap(intent), null);
  }

  List<FakePaymentIntent> paymentsOf(String order) {
    return payments().stream()
        .filter(intent -> order.equals(intent.metadata.get("seatkeeper_order")))
        .toList();
  }

  /** The refunds of an order come back from the buyer's bank. */
  synchronized void failRefunds(String order) {
    for (FakePaymentIntent intent : paymentsOf(order)) {
      intent.refunds.stream()
          .filter(refund -> "succeeded".equals(refund.get("status")))
          .forEach(refund -> {
            refund.put("status", "failed");
            refund.put("failure_reason", "expired_or_canceled_card");
            events.emit(
                "refund.updated", new LinkedHashMap<>(refund), Map.of("status", "succeeded"));
            events.emit("refund.failed", new LinkedHashMap<>(refund), null);
          });
    }
  }

  /** Supports queries by status and metadata. */
  synchronized FakeStripeResponse search(String query) {
    Matcher status = STATUS.matcher(query);
    if (!status.find()) {
      return invalidRequest("parameter_invalid_string");
    }
    Matcher match = NOTED.matcher(query);
    boolean any = !match.find();
    List<Map<String, @Nullable Object>> intents =
        payments.values().stream()
            .filter(intent -> intent.isOneOf(status.group(1)))
            .filter(intent -> any || match.group(2).equals(intent.metadata.get(match.group(1))))
            .map(FakePaymentIntent::toJsonMap)
            .toList();
    return FakeStripeResponse.page("search_result", "/v1", false, intents);
  }

  synchronized FakeStripeResponse refund(Map<String, String> form) {
    FakePaymentIntent intent = payments.get(form.getOrDefault("payment_intent", ""));
    if (intent == null) {
      return notFound();
    }
    if (!intent.isOneOf("succeeded")) {
      return unexpectedState(intent);
    }
    if (intent.disputed) {
      // Stripe documents both codes, so a client has to know both.
      return invalidRequest(
          form.containsKey("amount") ? "refund_disputed_payment" : "charge_disputed");
    }
    long left = intent.amount - intent.refundedAmount();
    long amount = form.containsKey("amount") ? Long.parseLong(form.get("amount")) : left;
    if (left == 0) {
      return invalidRequest("charge_already_refunded");
    }
    if (amount < 1 || amount > left) {
      return invalidRequest("parameter_invalid_integer");
    }
    if (balanceEmpty) {
      return invalidRequest("balance_insufficient");
    }
    Map<String, @Nullable Object> refund = new LinkedHashMap<>();
    refund.put("id", "re_" + ++lastId);
    refund.put("object", "refund");
    refund.put("amount", amount);
    refund.put("created", System.currentTimeMillis() / 1000);
    refund.put("currency", intent.currency);
    refund.put("payment_intent", intent.id);
    refund.put(
        "status",
        intent.card == FakeStripeCard.REFUNDED_LATER || intent.redirects()
            ? "pending"
            : "succeeded");
    boolean first = intent.refunds.isEmpty();
    intent.refunds.add(refund);
    events.emit("refund.created", new LinkedHashMap<>(refund), null);
    if (first && intent.card == FakeStripeCard.REFUND_FAILS) {
      String order = String.valueOf(intent.metadata.get("seatkeeper_order"));
      LATER.execute(() -> failRefunds(order));
    }
    return ok(new LinkedHashMap<>(refund));
  }

  synchronized FakeStripeResponse listAndSettleRefunds(String id) {
    FakePaymentIntent intent = payments.get(id);
    if (intent == null) {
      return notFound();
    }
    List<Map<String, @Nullable Object>> items = new ArrayList<>();
    intent.refunds.forEach(refund -> items.addFirst(new LinkedHashMap<>(refund)));
    intent.refunds.stream()
        .filter(refund -> "pending".equals(refund.get("status")))
        .forEach(refund -> {
          refund.put("status", "succeeded");
          events.emit("refund.updated", new LinkedHashMap<>(refund), Map.of("status", "pending"));
        });
    return FakeStripeResponse.list(items);
  }

  /** A page of all payments or of all refunds, newest first. Ignores when they were created. */
  synchronized FakeStripeResponse listPage(boolean refunds, Map<String, String> form) {
    List<Map<String, @Nullable Object>> items = new ArrayList<>();
    for (FakePaymentIntent intent : payments.values()) {
      (refunds ? intent.refunds : List.of(intent.toExpandedJsonMap(form))).forEach(items::addFirst);
    }
    int from =
        1
            + items.stream()
                .map(item -> item.get("id"))
                .toList()
                .indexOf(form.getOrDefault("starting_after", ""));
    int to = Math.min(items.size(), from + Integer.parseInt(form.getOrDefault("limit", "10")));
    return FakeStripeResponse.page("list", "/v1", to < items.size(), items.subList(from, to));
  }
}
