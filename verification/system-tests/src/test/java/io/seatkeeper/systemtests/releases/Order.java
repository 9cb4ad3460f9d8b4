package io.seatkeeper.systemtests.releases;

import io.vertx.core.json.JsonObject;

/** What identifies an order, and the key that its buyer holds. */
record Order(String event, String reference, String key) {
  /** Reads a response about an order, or what {@link #json} has written. */
  static Order of(JsonObject json) {
    return new Order(json.getString("event"), json.getString("order"), json.getString("key"));
  }

  JsonObject json() {
    return JsonObject.of("event", event, "order", reference, "key", key);
  }

  String path() {
    return "/v1/events/" + event + "/orders/" + reference;
  }

  String path(String rest) {
    return path() + "/" + rest;
  }
}
