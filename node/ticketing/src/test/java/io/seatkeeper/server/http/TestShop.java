package io.seatkeeper.server.http;

import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import io.seatkeeper.server.tickets.checkin.Scan;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** An event that costs money, with its buyers (public key) and its shop (secret key). */
public record TestShop(TestServer server, String event, long holdMillis) {
  /**
   * Adults pay 65.00 and children 30.00 in category 1, adults 40.00 in category 2; 1.50 a ticket.
   */
  public static final String PRICES =
      """
      {"currency":"EUR","feePerTicket":150,"feePerOrder":100,
       "ticketTypes":[{"key":"adult","name":"Adult"},{"key":"child","name":"Child"}],
       "prices":[{"category":"1","ticketType":"adult","amount":6500},
        {"category":"1","ticketType":"child","amount":3000},
        {"category":"2","ticketType":"adult","amount":4000}]}
      """;

  /** One ticket type, and no fees. */
  public static final String ADULT_PRICES =
      """
      {"currency":"EUR","feePerTicket":0,"feePerOrder":0,
       "ticketTypes":[{"key":"adult","name":"Adult"}],
       "prices":[{"category":"1","ticketType":"adult","amount":6500},
        {"category":"2","ticketType":"adult","amount":4000}]}
      """;

  /** A new event with these prices. */
  public static TestShop open(TestServer server, String event) {
    server.createEvent(event);
    String path = "/v1/events/" + event + "/prices";
    succeeded(server.put(path, PRICES));
    return new TestShop(server, event, 600_000);
  }

  /** A new event whose orders end as soon as that. */
  public static TestShop open(TestServer server, String event, long payMillis) {
    open(server, event);
    String settings = "{\"settings\":{\"maxHoldMillis\":" + payMillis + "}}";
    succeeded(server.patch("/v1/events/" + event, settings));
    return new TestShop(server, event, payMillis);
  }

  /** An order as its buyer has it. */
  public record Opened(String token, String order, String key) {}

  /** A token that holds seats. */
  public String holdToken(String... seats) {
    String lease = "{\"holdMillis\":" + holdMillis + "}";
    Response tokenResponse = succeeded(server.post("/v1/hold-tokens", lease, server.publicKey()));
    String token = String.valueOf(tokenResponse.json("holdToken"));
    succeeded(hold(token, seats));
    return token;
  }

  public Response hold(String token, String... seats) {
    String objects = Arrays.stream(seats).collect(Collectors.joining("\",\"", "\"", "\""));
    String body = "{\"holdToken\":\"%s\",\"objects\":[%s]}".formatted(token, objects);
    return server.post(path("/holds"), body, server.publicKey());
  }

  /** Asks, with the public key, for an order of all that a token holds. */
  public Response requestOrder(String token) {
    return server.post(path("/orders"), "{\"holdToken\":\"" + token + "\"}", server.publicKey());
  }

  /** An open order of seats, as adults. */
  public Opened order(String... seats) {
    String token = holdToken(seats);
    return opened(token, succeeded(requestOrder(token)));
  }

  public static Opened opened(String token, Response response) {
    return new Opened(
        token, String.valueOf(response.json("order")), String.valueOf(response.json("key")));
  }

  /** The order as its buyer sees it. */
  public Response getAsBuyer(Opened order) {
    String path = path("/orders/" + order.order + "?key=" + order.key);
    return succeeded(server.send("GET", path, null, null, Map.of()));
  }

  /** The order as the shop sees it. */
  public Response getAsShop(Opened order) {
    return succeeded(server.get(path("/orders/" + order.order)));
  }

  public String state(Opened order) {
    return String.valueOf(getAsBuyer(order).json("state"));
  }

  /** A step by the shop. */
  public Response step(Opened order, String step, String body) {
    return server.post(path("/orders/" + order.order + "/" + step), body);
  }

  /** A step by the buyer. */
  public Response buyerStep(Opened order, String step) {
    String body = "{\"key\":\"" + order.key + "\"}";
    return server.post(path("/orders/" + order.order + "/" + step), body, server.publicKey());
  }

  /** Pays with a card. */
  public Response pay(Opened order, TestCard card) {
    String body =
        """
        {"key":"%s","card":{"number":"%s"}}
        """
            .formatted(order.key, card.number());
    return server.post(path("/orders/" + order.order + "/payment"), body, server.publicKey());
  }

  /** The same event on another node. */
  public TestShop on(TestServer other) {
    return new TestShop(other, event, holdMillis);
  }

  /** How often an order came into a state, by the event's audit log. */
  public long countTransitions(String state) {
    return server.get(path("/audit?limit=1000")).list("items").stream()
        .filter(item -> item.toString().contains("what=order-" + state))
        .count();
  }

  /** The status of a seat. */
  public String status(String seat) {
    return String.valueOf(server.get(path("/objects/" + seat)).json("status"));
  }

  /** The order that has a seat; empty for none. */
  public String orderOf(String seat) {
    Object order = server.get(path("/objects/" + seat)).json().get("order");
    return order == null ? "" : order.toString();
  }

  /** Ends the sale for now. */
  public void pause() {
    String path = path("/sale/state");
    succeeded(server.put(path, "{\"state\":\"paused\"}"));
  }

  /** Deletes the event, whose show is over. */
  public void delete() {
    pause();
    succeeded(server.delete(path("?over=true")));
  }

  public String path(String rest) {
    return "/v1/events/" + event + rest;
  }

  public String path(Opened order, String rest) {
    return path("/orders/" + order.order() + rest);
  }

  /** The response, which must not be a rejection. */
  public static Response succeeded(Response response) {
    if (response.status() >= 300) {
      throw new AssertionError("it was refused: " + response);
    }
    return response;
  }

  /** The first of an order's lines. */
  @SuppressWarnings("unchecked")
  public static Map<String, Object> line(Response order) {
    return (Map<String, Object>) order.list("lines").getFirst();
  }

  /** The labels of an order's lines. */
  @SuppressWarnings("unchecked")
  public static List<Object> labels(Response order) {
    return order.list("lines").stream()
        .map(line -> ((Map<String, Object>) line).get("label"))
        .toList();
  }

  /** Orders seats and pays with a card. */
  public Opened buy(String... seats) {
    Opened order = order(seats);
    succeeded(pay(order, TestCard.SUCCEEDS));
    return order;
  }

  /** Uploads one phone's scans of the first seat, numbered from {@code from}. */
  public static Response uploadScans(TestServer server, String event, int from, int count) {
    JsonObject entrance = JsonObject.of("events", List.of(event), "entrance", "North");
    Object pass = succeeded(server.post("/v1/door-passes", entrance.encode())).json("pass");
    String scan = new Scan(0, 0, 7, 1_800_000_000L, Scan.Step.IN, false, false).toBase64();
    JsonObject body =
        JsonObject.of("pass", pass, "event", event, "phone", "4f1c09ab37de", "from", from)
            .put("scans", Collections.nCopies(count, scan))
            .put("heard", List.of());
    return server.send("POST", "/v1/door/scans", null, body.encode(), Map.of());
  }
}
