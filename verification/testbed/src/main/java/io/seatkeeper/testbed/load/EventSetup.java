package io.seatkeeper.testbed.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.testbed.http.ConnectionPool;
import io.seatkeeper.testbed.http.LoadHttpRequest;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Puts a seating chart on sale over HTTP, as an organiser would. */
public final class EventSetup implements AutoCloseable {
  private static final int MAX_FAULTS = 10;

  /** The range of adult prices in cents, from the first category to about the last. */
  private static final int HIGHEST_PRICE = 12_000;

  private static final int LOWEST_PRICE = 3_500;
  private static final int PRICE_STEP = 500;

  private static final long SHOWN_MILLIS = 30_000;
  private static final long POLL_MILLIS = 50;

  private final List<URI> urls;
  private final String secretKey;
  private final ConnectionPool pool;
  private final RetryingCaller caller;

  /**
   * For one node.
   *
   * @throws IllegalArgumentException when the URL is not one of a node
   */
  public EventSetup(URI url, String secretKey) {
    this(List.of(url), secretKey);
  }

  /**
   * For the nodes of one cluster.
   *
   * @throws IllegalArgumentException when a URL is not one of a node
   */
  public EventSetup(List<URI> urls, String secretKey) {
    this.urls = List.copyOf(urls);
    this.secretKey = secretKey;
    this.pool = new ConnectionPool(urls, secretKey, 1);
    this.caller = new RetryingCaller(pool, BuyerRetryPolicy.PATIENT, new LoadStatistics());
  }

  /**
   * Imports a drawing.
   *
   * @throws OnSaleException when the drawing has faults, which the message names, or the server
   *     rejects it
   */
  public void importDrawing(String chart, byte[] drawing)
      throws OnSaleException, InterruptedException {
    require(
        LoadHttpRequest.post("/v1/charts/" + chart, randomKey(), new String(drawing, UTF_8)),
        "The drawing was refused");
  }

  /**
   * Creates an event on the newest version of a chart, on sale at once.
   *
   * @return false when there is one with that key already
   * @throws OnSaleException when the server rejects it for another reason
   */
  public boolean createEvent(String event, String chart, String name)
      throws OnSaleException, InterruptedException {
    return createEvent(event, chart, name, false);
  }

  /**
   * Creates an event on the newest version of a chart.
   *
   * @param draft whether it is not on sale yet
   * @return false when there is one with that key already
   * @throws OnSaleException when the server rejects it for another reason
   */
  public boolean createEvent(String event, String chart, String name, boolean draft)
      throws OnSaleException, InterruptedException {
    return wasCreated(post("/v1/events", newEvent(event, chart, name, draft).encode()));
  }

  /** Like {@link #createEvent}, with a home region. Waits for a cell that is still joining. */
  public boolean createEventIn(String region, String event, String chart, String name)
      throws OnSaleException, InterruptedException {
    String body = newEvent(event, chart, name, false).put("region", region).encode();
    long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(SHOWN_MILLIS);
    while (true) {
      FinalReply reply = post("/v1/events", body);
      if (reply.ok()
          || !reply.body().contains("/region")
          || System.nanoTime() - deadlineNanos > 0) {
        return wasCreated(reply);
      }
      Thread.sleep(POLL_MILLIS);
    }
  }

  private static JsonObject newEvent(String event, String chart, String name, boolean draft) {
    return JsonObject.of("key", event, "chart", chart, "name", name, "draft", draft);
  }

  private static boolean wasCreated(FinalReply reply) throws OnSaleException {
    if (!reply.ok() && !reply.code().equals("EVENT_EXISTS")) {
      throw new OnSaleException("The event was refused: " + describeProblem(reply));
    }
    return reply.ok();
  }

  /** Limits the duration of an event's holds and open orders. */
  public void limitHolds(String event, Duration max) throws OnSaleException, InterruptedException {
    JsonObject settings = new JsonObject().put("maxHoldMillis", max.toMillis());
    String path = "/v1/events/" + event;
    String body = new JsonObject().put("settings", settings).encode();
    require(LoadHttpRequest.patch(path, randomKey(), body), "The event's rules were refused");
  }

  /**
   * Gives every category of an event its prices: the first costs most.
   *
   * @throws OnSaleException when the server rejects it
   */
  public void setPrices(String event) throws OnSaleException, InterruptedException {
    String path = "/v1/events/" + event;
    JsonArray categories = new JsonObject(read(path + "/chart")).getJsonArray("categories");
    JsonArray prices = new JsonArray();
    for (int i = 0; i < categories.size(); i++) {
      String category = categories.getJsonObject(i).getString("key");
      int maxPrice = HIGHEST_PRICE - (HIGHEST_PRICE - LOWEST_PRICE) * i / categories.size();
      int adult = maxPrice - maxPrice % PRICE_STEP;
      prices.add(price(category, "adult", adult)).add(price(category, "young", adult / 2));
    }
    JsonArray types =
        new JsonArray().add(ticketType("adult", "Adult")).add(ticketType("young", "Under 26"));
    put(
        path + "/prices",
        new JsonObject()
            .put("currency", "EUR")
            .put("feePerTicket", 150)
            .put("feePerOrder", 0)
            .put("ticketTypes", types)
            .put("prices", prices));
  }

  private static JsonObject price(String category, String ticketType, int amount) {
    return new JsonObject()
        .put("category", category)
        .put("ticketType", ticketType)
        .put("amount", amount);
  }

  private static JsonObject ticketType(String key, String name) {
    return new JsonObject().put("key", key).put("name", name);
  }

  /**
   * Announces when an event goes on sale.
   *
   * @throws OnSaleException when the server rejects it
   */
  public void scheduleSale(String event, Instant onSaleAt)
      throws OnSaleException, InterruptedException {
    put(
        "/v1/events/" + event + "/sale/schedule",
        new JsonObject().put("onSaleAt", onSaleAt.toString()));
  }

  /**
   * Enables a waiting room without proof of work, and waits until every node shows it.
   *
   * @param opens the time before the sale at which the queue opens
   * @param draw the time before the sale at which the draw closes
   * @param insideTime the duration of an admitted visitor's session
   */
  public void openWaitingRoom(String event, Duration opens, Duration draw, Duration insideTime)
      throws OnSaleException, InterruptedException {
    String path = "/v1/events/" + event + "/waiting-room";
    JsonObject room =
        new JsonObject()
            .put("on", true)
            .put("opensBeforeMillis", opens.toMillis())
            .put("drawBeforeMillis", draw.toMillis())
            .put("insideMillis", insideTime.toMillis())
            .put("puzzleBits", 0);
    String token = put(path, room).causalToken();
    for (URI url : urls) {
      try (ConnectionPool node = new ConnectionPool(url, secretKey, 1)) {
        new RetryingCaller(node, BuyerRetryPolicy.PATIENT, new LoadStatistics())
            .call(LoadHttpRequest.get(path).withCausalToken(token));
      }
    }
  }

  /** Limits a waiting room's admission rate. */
  public void limitAdmissionRate(String event, int perMinute)
      throws OnSaleException, InterruptedException {
    put(
        "/v1/events/" + event + "/waiting-room/door",
        new JsonObject().put("paused", false).put("perMinute", perMinute));
  }

  /**
   * Whether an event is on sale to everybody.
   *
   * @throws OnSaleException when the server does not report it
   */
  public boolean isOnSale(String event) throws OnSaleException, InterruptedException {
    return "on-sale"
        .equals(new JsonObject(read("/v1/events/" + event + "/sale")).getString("state"));
  }

  /**
   * Waits until every node shows an event, for clients without the creation's causal token.
   *
   * @throws OnSaleException when a node does not show it in time
   */
  public void awaitEverywhere(String event) throws OnSaleException, InterruptedException {
    long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(SHOWN_MILLIS);
    for (URI url : urls) {
      try (ConnectionPool node = new ConnectionPool(url, secretKey, 1)) {
        while (!isEventVisible(node, event)) {
          if (System.nanoTime() - deadlineNanos > 0) {
            throw new OnSaleException(
                url
                    + " does not show the event "
                    + event
                    + " after "
                    + SHOWN_MILLIS / 1000
                    + " s.");
          }
          Thread.sleep(POLL_MILLIS);
        }
      }
    }
  }

  private static boolean isEventVisible(ConnectionPool node, String event)
      throws InterruptedException {
    try {
      String path = "/v1/events/" + event + "/owners?limit=1";
      return node.exchange(LoadHttpRequest.get(path)).response().status() == 200;
    } catch (IOException _) {
      return false;
    }
  }

  /** Sends a POST request, and returns the response's body. */
  public JsonObject create(String path, JsonObject body)
      throws OnSaleException, InterruptedException {
    return new JsonObject(send(LoadHttpRequest.post(path, randomKey(), body.encode())));
  }

  /** Starts a purchase, and pays with a test card as the sample buyer with this number. */
  public void buy(String event, SeatChoice seats, int number)
      throws OnSaleException, InterruptedException {
    SimulatedBuyer buyer = SimulatedBuyer.withSecretKey(event, randomKey());
    buyer.readOrder(send(buyer.startPurchase(seats)));
    send(buyer.payWithTestCard(BuyerProfile.sampleContact(number)));
  }

  /** Uploads a JPEG image, and returns its name. */
  public String uploadPicture(byte[] jpeg) throws OnSaleException, InterruptedException {
    String body = send(LoadHttpRequest.of("POST", "/v1/pictures", randomKey(), "image/jpeg", jpeg));
    return new JsonObject(body).getString("picture");
  }

  public void replace(String path, JsonObject body) throws OnSaleException, InterruptedException {
    put(path, body);
  }

  public boolean exists(String path) throws InterruptedException {
    return caller.call(LoadHttpRequest.get(path)).ok();
  }

  /** Returns the body of a GET response. */
  public String read(String path) throws OnSaleException, InterruptedException {
    return require(LoadHttpRequest.get(path), path + " cannot be read").body();
  }

  /** Returns the body of the response to a request that must succeed. */
  public String send(LoadHttpRequest request) throws OnSaleException, InterruptedException {
    return require(request, request + " was refused").body();
  }

  private FinalReply put(String path, JsonObject body)
      throws OnSaleException, InterruptedException {
    return require(LoadHttpRequest.put(path, body.encode()), path + " was refused");
  }

  private FinalReply require(LoadHttpRequest request, String failure)
      throws OnSaleException, InterruptedException {
    FinalReply reply = caller.call(request);
    if (!reply.ok()) {
      throw new OnSaleException(failure + ": " + describeProblem(reply));
    }
    return reply;
  }

  private FinalReply post(String path, String body) throws InterruptedException {
    return caller.call(LoadHttpRequest.post(path, randomKey(), body));
  }

  private static String randomKey() {
    return LoadHttpRequest.randomHex(12);
  }

  /** Returns a problem's detail, with the first faults of a chart. */
  private static String describeProblem(FinalReply reply) {
    JsonObject problem;
    try {
      problem = new JsonObject(reply.body());
    } catch (DecodeException _) {
      return "status " + reply.status();
    }
    StringBuilder text = new StringBuilder(problem.getString("detail", reply.code()));
    JsonArray faults = problem.getJsonArray("faults", new JsonArray());
    for (int fault = 0; fault < Math.min(faults.size(), MAX_FAULTS); fault++) {
      JsonObject item = faults.getJsonObject(fault);
      text.append(System.lineSeparator())
          .append("  - ")
          .append(item.getString("place", ""))
          .append(": ")
          .append(item.getString("message", ""));
    }
    return text.toString();
  }

  @Override
  public void close() {
    pool.close();
  }
}
