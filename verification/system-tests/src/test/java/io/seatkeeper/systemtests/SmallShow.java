package io.seatkeeper.systemtests;

import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.time.Duration;

/** An event in the small hall of a running node, as its shop sees it. */
record SmallShow(RunningServer server, String key) {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  void putOnSale() {
    server.putOnSale(key, "A small show", SmallHall.drawing(), "'purchaseLimit':20");
  }

  /** A draft on the same drawing. */
  SmallShow later() {
    SmallShow later = new SmallShow(server, key + "-later");
    server.post(
        "/v1/events",
        "{'key':'%s','chart':'%s','name':'Later','draft':true}".formatted(later.key, key));
    return later;
  }

  /** The path of something of the event. */
  String path(String rest) {
    return "/v1/events/" + key + rest;
  }

  String status(String label) {
    return new JsonObject(server.get(path("/objects/" + label))).getString("status");
  }

  /**
   * An adult's ticket costs this in the stalls, a child's half of it; there is one price on the
   * floor.
   */
  void setPrices(int stalls) {
    server.put(
        path("/prices"),
        ("{'currency':'EUR','feePerTicket':150,'feePerOrder':0,'ticketTypes':["
                + "{'key':'adult','name':'Adult'},{'key':'child','name':'Child'}],'prices':["
                + "{'category':'stalls','ticketType':'adult','amount':%d},"
                + "{'category':'stalls','ticketType':'child','amount':%d},"
                + "{'category':'floor','ticketType':'adult','amount':4000}]}")
            .formatted(stalls, stalls / 2));
  }

  /** Somebody opens an order for seats. */
  JsonObject order(String... labels) {
    JsonObject token = new JsonObject(server.post("/v1/hold-tokens", "{}"));
    String named = "'holdToken':'" + token.getString("holdToken") + "'";
    server.post(path("/holds"), "{" + named + ",'objects':['" + String.join("','", labels) + "']}");
    return new JsonObject(server.post(path("/orders"), "{" + named + "}"));
  }

  /** Somebody buys seats with a test card. */
  String buy(String... labels) {
    JsonObject order = order(labels);
    String reference = order.getString("order");
    server.post(
        path("/orders/" + reference + "/payment"),
        "{'key':'" + order.getString("key") + "','card':{'number':'4242424242424242'}}");
    Until.holds(
        "the order is paid",
        TIMEOUT,
        () -> server.get(path("/orders/" + reference)).contains("\"state\":\"captured\""));
    return reference;
  }
}
