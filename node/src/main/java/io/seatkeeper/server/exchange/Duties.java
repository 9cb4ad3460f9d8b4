package io.seatkeeper.server.exchange;

import io.seatkeeper.core.command.KeyRole;
import io.seatkeeper.server.seatsio.SeatsioWire;
import io.vertx.core.http.HttpMethod;
import java.util.List;

/** What keys of each role may ask for. A route that is not named here is the owner's. */
final class Duties {
  private static final String SESSION = "/admin/session";

  /** What changes something and belongs to a counter: places, orders and their money. */
  private static final List<String> COUNTER =
      List.of(
          "/v1/events/{event}/orders",
          "/v1/events/{event}/objects",
          "/v1/events/{event}/labels",
          "/v1/events/{event}/status-changes",
          "/v1/status-changes",
          "/v1/baskets",
          "/v1/tills",
          "/v1/people/search",
          "/v1/events/{event}/waiting-room/guests");

  /** The scans and the passes for the phones of an entrance. */
  private static final List<String> ENTRANCE = List.of("/v1/door", "/v1/events/{event}/door");

  private static final String EVENTS = "/v1/events";

  private Duties() {}

  /** Whether a role is for a route, which takes secret keys. */
  static boolean isFor(KeyRole role, Route route) {
    String template = route.template();
    if (template.startsWith("/v1/webhooks") || SeatsioWire.has(template)) {
      // Their answers have secrets and hold tokens.
      return role == KeyRole.OWNER;
    }
    return switch (role) {
      case OWNER -> true;
      case BOX_OFFICE ->
          isLooking(route)
              || route.access() != Access.SECRET
              || ENTRANCE.stream().anyMatch(template::startsWith)
              || COUNTER.stream().anyMatch(template::startsWith);
      case DOOR ->
          ENTRANCE.stream().anyMatch(template::startsWith)
              || template.equals(SESSION)
              || (template.equals(EVENTS) && isLooking(route));
      case READER -> isLooking(route) && !isPersonal(template) && !isSecret(template);
    };
  }

  /** Whether a route tells who people are. */
  private static boolean isPersonal(String template) {
    return template.startsWith("/v1/people")
        || template.endsWith("/buyer")
        || template.contains("{order}/receipt");
  }

  /** Whether a route is nothing without its secrets: codes that make tickets cheaper, tickets. */
  private static boolean isSecret(String template) {
    return template.startsWith("/v1/events/{event}/code") || template.endsWith("/tickets.pdf");
  }

  private static boolean isLooking(Route route) {
    return route.method().equals(HttpMethod.GET) || route.template().equals(SESSION);
  }
}
