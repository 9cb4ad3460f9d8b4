package io.seatkeeper.server.wire;

import io.seatkeeper.server.http.TestServer;

/** What shops build on: changes, webhooks, and baskets in every state that a step goes from. */
final class ShopSampleRequests {
  private final TestServer server;
  private int seats;

  ShopSampleRequests(TestServer server) {
    this.server = server;
    server.createEvent("basket");
    server.put("/v1/events/basket/prices", OrderSampleRequests.PRICES);
  }

  void each(RoomSampleRequests.Change change) {
    change.add("GET", "/v1/changes?after=now&event=show&types=order&limit=5&wait=0", null);
    change.add("GET", "/v1/changes/stream?after=now", null);
    String hook =
        "{\"url\":\"http://127.0.0.1:9/\",\"types\":[\"order\"],\"events\":[\"show\"],\"paused\":true}";
    server.put("/v1/webhooks/kept", hook);
    change.add("PUT", "/v1/webhooks/shop", hook);
    change.add("GET", "/v1/webhooks", null);
    change.add("POST", "/v1/webhooks/kept/deliveries", "{}");
    change.add("POST", "/v1/webhooks/kept/secret-rotations", "{\"overlapHours\":1}");
    change.add("DELETE", "/v1/webhooks/shop", null);
    change.add("GET", "/v1/orders?state=open&reference=a&metadata=a:b&limit=5", null);
    change.add("POST", "/v1/baskets", held());
    String paid = open();
    String payment = "{\"payment\":\"own-1\"}";
    change.add("GET", paid, null);
    change.add("POST", paid + "/confirmation", payment);
    change.add("POST", paid + "/payments", payment);
    change.add("POST", paid + "/cancellation", "{}");
    change.add("POST", paid + "/refunds", "{\"refund\":\"back-1\"}");
    change.add("POST", open() + "/failure", "{}");
  }

  private String held() {
    String token = server.token();
    String seat = "Stalls-A-" + ++seats;
    server.post(
        "/v1/events/basket/holds",
        "{\"holdToken\":\"%s\",\"objects\":[\"%s\"]}".formatted(token, seat));
    return """
    {"holdToken":"%s","items":[{"event":"basket","label":"%s","ticketType":"child"}],
     "payMillis":900000,"reference":"cart","metadata":{"customer":"4711"}}
    """
        .formatted(token, seat);
  }

  private String open() {
    return "/v1/baskets/" + server.post("/v1/baskets", held()).json("basket");
  }
}
