package io.seatkeeper.server.events.overview;

import io.seatkeeper.core.command.KeyRole;
import io.seatkeeper.server.api.feature.ApiFeature;
import io.seatkeeper.server.network.Gzip;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Endpoint;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.RouteAccess;
import io.seatkeeper.server.route.RouteScope;
import io.seatkeeper.server.state.events.EventDirectory;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Serves the {@link EventLink} and the {@link EventOverview}. The overview calls the handlers of
 * the individual routes, so that a field never differs from its route's response.
 */
public final class OverviewFeature extends ApiFeature {
  private static final String EVENT_PATH = "/v1/events/{event}";

  /** The path below the event's, by field. */
  private static final Map<String, String> PATHS =
      Map.of(
          "event",
          "",
          "prices",
          "/prices",
          "sale",
          "/sale",
          "kept",
          "/kept",
          "show",
          "/show",
          "paymentWays",
          "/payment-ways",
          "checkout",
          "/checkout",
          "taxes",
          "/taxes");

  private final Map<String, Endpoint.Blocking> handlers = new TreeMap<>();

  /** Takes the routes of the earlier features. */
  public OverviewFeature(EventDirectory events, List<Route> routes) {
    PATHS.forEach(
        (field, path) -> handlers.put(field, publicHandler(routes, "GET " + EVENT_PATH + path)));
    addRoutes(
        Route.read(EVENT_PATH + "/overview", RouteScope.EVENT, RouteAccess.OPEN)
            .returning(200, EventOverview.class)
            .handle(this::read));
    addRoutes(
        Route.read(EVENT_PATH + "/link", RouteScope.EVENT, RouteAccess.SECRET)
            .allowing(KeyRole.READER, KeyRole.BOX_OFFICE)
            .returning(200, EventLink.class)
            .handle(exchange ->
                ApiResponse.json(
                    200,
                    EventLink.of(exchange.buyersOrigin() + "/e/" + events.find(exchange).key()))));
  }

  private static Endpoint.Blocking publicHandler(List<Route> routes, String name) {
    for (Route route : routes) {
      if (route.name().equals(name)
          && !route.access().needsKey()
          && route.endpoint() instanceof Endpoint.Offloaded endpoint) {
        return endpoint.body();
      }
    }
    throw new IllegalStateException(name + " is not a public route with a blocking handler");
  }

  private ApiResponse read(Exchange exchange) throws Exception {
    Buffer json = Buffer.buffer();
    for (Map.Entry<String, Endpoint.Blocking> field : handlers.entrySet()) {
      json.appendString((json.length() == 0 ? "{" : ",") + '"' + field.getKey() + "\":");
      json.appendBuffer(field.getValue().respond(exchange).body());
    }
    byte[] body = json.appendString("}").getBytes();
    String acceptEncoding = exchange.header(HttpHeaders.ACCEPT_ENCODING);
    // A phone waits for this before it shows the first button.
    return Gzip.isAccepted(acceptEncoding)
        ? ApiResponse.json(200, Gzip.compress(body)).withHeader("content-encoding", "gzip")
        : ApiResponse.json(200, body);
  }
}
