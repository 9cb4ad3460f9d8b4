package io.seatkeeper.systemtests.releases;

import io.seatkeeper.testbed.stripe.FakeStripeCard;
import io.seatkeeper.testbed.stripe.FakeStripeServer;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Sells with the requests that a release has.
 *
 * @param version the release's newest feature version
 */
record Shop(Api api, FakeStripeServer stripe, int version) {
  boolean has(int since) {
    return version >= since;
  }

  /** Holds places for an hour, and returns the token. A label may be repeated for a quantity. */
  String hold(String event, String... labels) {
    String token = api.post("/v1/hold-tokens", "{'holdMillis':3600000}").getString("holdToken");
    hold(token, event, List.of(labels));
    return token;
  }

  void hold(String token, String event, List<String> labels) {
    api.post(
        "/v1/events/" + event + "/holds",
        "{'holdToken':'%s','objects':%s}",
        token,
        new JsonArray(labels.stream().distinct().map(label -> places(label, labels)).toList()));
  }

  private static Object places(String label, List<String> all) {
    long quantity = all.stream().filter(label::equals).count();
    return quantity == 1 ? label : JsonObject.of("label", label, "quantity", quantity);
  }

  Order order(String event, String... labels) {
    return orderWith(event, hold(event, labels), "");
  }

  /**
   * @param more further fields of the request, each after a comma
   */
  Order orderWith(String event, String token, String more) {
    return Order.of(
        api.post("/v1/events/" + event + "/orders", "{'holdToken':'%s'" + more + "}", token));
  }

  /** Orders and pays, by card if the release takes cards. */
  Order sell(String buyer, String event, String... labels) {
    return pay(buyer, order(event, labels));
  }

  Order pay(String buyer, Order order) {
    if (has(Since.TICKETS)) {
      name(buyer, order);
      payByCard(order, FakeStripeCard.GOOD);
    } else {
      payInOwnShop(order);
    }
    return await(order, "captured");
  }

  static String mailOf(String buyer) {
    return buyer.toLowerCase(Locale.ROOT).replace(' ', '-') + "@example.org";
  }

  /** The surname has letters outside ASCII, which must survive every format. */
  void name(String buyer, Order order) {
    api.put(
        order.path("buyer"),
        "{'name':'%s Käuferin','mail':'%s','language':'en'}",
        buyer,
        mailOf(buyer));
  }

  void payByCard(Order order, FakeStripeCard card) {
    // A declined card is a result too.
    var _ =
        api.send(
            "POST",
            order.path("payment"),
            "{'key':'%s','card':{'number':'%s'}}",
            order.key(),
            stripe.token(card));
  }

  void payInOwnShop(Order order) {
    for (String step : List.of("confirmation", "payments")) {
      api.post(order.path(step), "{'payment':'charge-%s'}", order.reference());
    }
  }

  Order await(Order order, String state) {
    Until.holds(order.path() + " is " + state, () -> state.equals(stateOf(order)));
    return order;
  }

  String stateOf(Order order) {
    return api.get(order.path()).getString("state");
  }

  List<JsonObject> tickets(Order order) {
    return objects(api.get(order.path("tickets")).getJsonArray("tickets")).toList();
  }

  /** Sends Stripe's events to the node, signed by the node's clock instead of the machine's. */
  void receiveStripeEvents(InstantSource clock) {
    String secret = SavedInstallation.STRIPE_WEBHOOK;
    stripe.setWebhook(
        (_, event) ->
            api.withKey(null)
                .withHeader("Stripe-Signature", stripe.signature(secret, event, clock.instant()))
                .sendBytes("POST", "/v1/payments/webhook", event)
                .statusCode(),
        secret);
  }

  String issueScannerCode(String event) {
    return api.post("/v1/door-passes", "{'events':['%s'],'entrance':'North'}", event)
        .getString("pass");
  }

  static Stream<JsonObject> objects(JsonArray array) {
    return array.stream().map(JsonObject.class::cast);
  }
}
