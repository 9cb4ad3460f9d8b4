package io.seatkeeper.server.api.idempotency;

import io.seatkeeper.server.imports.columns.ListImportBodies.BroughtCodes;
import io.seatkeeper.server.orders.OrderBodies.Order;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.orders.baskets.BasketBodies.Basket;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.Content;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps personal data out of cached responses, which no erasure can reach. A replayed order has the
 * metadata that is stored now. A replayed import shows none of its rows.
 */
public final class PersonalFields {
  private static final String METADATA = "metadata";

  private final OrderService orders;
  private final BasketOrders baskets;

  /** Finds the orders of the basket that a request names, in any cell. */
  @FunctionalInterface
  public interface BasketOrders {
    List<Order> of(Exchange exchange) throws InterruptedException;
  }

  public PersonalFields(OrderService orders, BasketOrders baskets) {
    this.orders = orders;
    this.baskets = baskets;
  }

  /** The response to cache. Empty metadata marks the place of an order's own. */
  ApiResponse remove(Route route, ApiResponse response) {
    if (returns(route, response, BroughtCodes.class)) {
      JsonObject body = new JsonObject(response.body());
      JsonObject preview = body.getJsonObject("preview").put("leftOut", new JsonArray());
      preview.getJsonObject("list").put("lines", new JsonArray()).remove("values");
      return withBody(response, body);
    }
    JsonObject body = bodyWithOrders(route, response);
    List<JsonObject> orders = body == null ? List.of() : ordersWithMetadata(body);
    orders.forEach(order -> order.put(METADATA, new JsonObject()));
    return body == null || orders.isEmpty() ? response : withBody(response, body);
  }

  /** The response to replay. Not for event loops. */
  ApiResponse refill(Route route, ApiResponse response, Exchange exchange)
      throws InterruptedException {
    JsonObject body = bodyWithOrders(route, response);
    List<JsonObject> orders = body == null ? List.of() : ordersWithMetadata(body);
    if (body == null || orders.isEmpty()) {
      return response;
    }
    List<Order> current =
        returns(route, response, Basket.class) ? baskets.of(exchange) : findOrder(body, exchange);
    for (JsonObject order : orders) {
      current.stream()
          .filter(candidate -> candidate.order().equals(order.getString("order")))
          .flatMap(candidate -> Stream.ofNullable(candidate.metadata()))
          .findFirst()
          .ifPresentOrElse(values -> order.put(METADATA, values), () -> order.remove(METADATA));
    }
    return withBody(response, body);
  }

  private List<Order> findOrder(JsonObject order, Exchange exchange) {
    String workspace = exchange.credential().workspace();
    return Stream.ofNullable(
            orders.findOrNull(workspace, order.getString("event"), order.getString("order")))
        .map(loadedOrder -> loadedOrder.toBody(exchange, true))
        .toList();
  }

  private static @Nullable JsonObject bodyWithOrders(Route route, ApiResponse response) {
    return returns(route, response, Order.class) || returns(route, response, Basket.class)
        ? new JsonObject(response.body())
        : null;
  }

  private static List<JsonObject> ordersWithMetadata(JsonObject body) {
    JsonArray ofBasket = body.getJsonArray("orders");
    return (ofBasket == null
            ? Stream.of(body)
            : IntStream.range(0, ofBasket.size()).mapToObj(ofBasket::getJsonObject))
        .filter(order -> order.containsKey(METADATA))
        .toList();
  }

  private static boolean returns(Route route, ApiResponse response, Class<? extends Record> type) {
    return new Content.OfRecord(type).equals(route.responses().get(response.status()));
  }

  private static ApiResponse withBody(ApiResponse response, JsonObject body) {
    return new ApiResponse(
        response.status(), response.contentType(), body.toBuffer(), response.headers());
  }
}
