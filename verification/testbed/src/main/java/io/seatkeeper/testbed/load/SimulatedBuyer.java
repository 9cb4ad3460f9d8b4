package io.seatkeeper.testbed.load;

import io.seatkeeper.testbed.http.LoadHttpRequest;
import io.vertx.core.json.JsonObject;
import org.jspecify.annotations.Nullable;

/**
 * One buyer's requests to one event, and the hold token and order that connect them. Each load
 * generator decides which step comes when, and how it is sent.
 *
 * <p>Every request that is made here has a new idempotency key; to retry, send the same request
 * again. Bodies are concatenated and responses are searched, not parsed, because the load generator
 * shares its cores with the nodes.
 */
public final class SimulatedBuyer {
  private static final String TEST_CARD = "\"card\":{\"number\":\"4242424242424242\"}";

  private final String eventPath;
  private final String id;
  private final boolean needsOrderKey;
  private long requests;
  private String holdToken = "";
  private String order = "";
  private String orderKey = "";

  private SimulatedBuyer(String event, String id, boolean needsOrderKey) {
    this.eventPath = "/v1/events/" + event;
    this.id = id;
    this.needsOrderKey = needsOrderKey;
  }

  /** A buyer for whom a shop's server calls the API. The id begins the idempotency keys. */
  public static SimulatedBuyer withSecretKey(String event, String id) {
    return new SimulatedBuyer(event, id, false);
  }

  /** A buyer in a browser, who has to show each order's key. The id must contain a random UUID. */
  public static SimulatedBuyer withPublicKey(String event, String id) {
    return new SimulatedBuyer(event, id, true);
  }

  public LoadHttpRequest requestHoldToken(long holdMillis) {
    return post("/v1/hold-tokens", "\"holdMillis\":" + holdMillis);
  }

  /** Keeps the hold token of a response's body; false if it has none. */
  public boolean readHoldToken(String body) {
    holdToken = textAfter("\"holdToken\":\"", body);
    return !holdToken.isEmpty();
  }

  public String holdToken() {
    return holdToken;
  }

  public LoadHttpRequest hold(SeatChoice seats) {
    return postWithToken("/holds", "," + seats.members() + ",\"ignoreChannels\":true");
  }

  public LoadHttpRequest release(SeatChoice seats) {
    return postWithToken("/releases", "," + seats.members());
  }

  /** Books held seats without a payment. The reference must need no escaping. */
  LoadHttpRequest book(SeatChoice seats, String reference) {
    return postWithToken(
        "/bookings",
        "," + seats.members() + ",\"order\":\"" + reference + "\",\"ignoreChannels\":true");
  }

  /** Opens an order for the held seats. */
  LoadHttpRequest openOrder() {
    return postWithToken("/orders", "");
  }

  LoadHttpRequest openOrder(long payMillis) {
    return postWithToken("/orders", ",\"payMillis\":" + payMillis);
  }

  /** Holds seats and opens their order in one request. */
  public LoadHttpRequest startPurchase(SeatChoice seats) {
    return post(eventPath + "/purchases", seats.members());
  }

  LoadHttpRequest startPurchase(SeatChoice seats, long holdMillis) {
    return post(eventPath + "/purchases", "\"holdMillis\":" + holdMillis + "," + seats.members());
  }

  /** Keeps the order of a response's body; false if it has none. */
  public boolean readOrder(String body) {
    order = textAfter("\"order\":\"", body);
    orderKey = needsOrderKey ? textAfter("\"key\":\"", body) : "";
    return !order.isEmpty();
  }

  public String order() {
    return order;
  }

  /** Takes the buyer's name and address as a JSON object. */
  public LoadHttpRequest payWithTestCard(String contactJson) {
    return postToOrder("/payment", "\"buyer\":" + contactJson + "," + TEST_CARD);
  }

  /** Pays at a provider. The approval is the secret of a challenge that the buyer has met. */
  public LoadHttpRequest pay(JsonObject card, @Nullable String approval) {
    return postToOrder(
        "/payment",
        "\"card\":"
            + card.encode()
            + (approval == null ? "" : ",\"approval\":\"" + approval + "\""));
  }

  /** Whether the response to a payment shows that it is complete. */
  public static boolean isCaptured(String body) {
    return body.contains("\"state\":\"captured\"");
  }

  public LoadHttpRequest fetchOrder() {
    return LoadHttpRequest.get(orderPath());
  }

  public LoadHttpRequest fetchTickets() {
    return LoadHttpRequest.get(
        orderPath() + "/tickets" + (needsOrderKey ? "?key=" + orderKey : ""));
  }

  LoadHttpRequest cancelOrder() {
    return post(orderPath() + "/cancellation", "");
  }

  LoadHttpRequest refundOrder() {
    return post(orderPath() + "/refund", "");
  }

  public LoadHttpRequest joinWaitingList(int quantity, String mail) {
    return post(
        eventPath + "/waiting-list/entries",
        "\"quantity\":" + quantity + ",\"mail\":\"" + mail + "\"");
  }

  private String orderPath() {
    return eventPath + "/orders/" + order;
  }

  private LoadHttpRequest postWithToken(String resource, String moreMembers) {
    return post(eventPath + resource, "\"holdToken\":\"" + holdToken + "\"" + moreMembers);
  }

  private LoadHttpRequest postToOrder(String resource, String members) {
    return post(
        orderPath() + resource,
        needsOrderKey ? "\"key\":\"" + orderKey + "\"," + members : members);
  }

  private LoadHttpRequest post(String path, String members) {
    requests++;
    return LoadHttpRequest.post(path, id + "-" + requests, "{" + members + "}");
  }

  /** Returns the first string that follows a prefix; empty for none. */
  private static String textAfter(String prefix, String body) {
    int start = body.indexOf(prefix);
    int end = start < 0 ? -1 : body.indexOf('"', start + prefix.length());
    return end < 0 ? "" : body.substring(start + prefix.length(), end);
  }
}
