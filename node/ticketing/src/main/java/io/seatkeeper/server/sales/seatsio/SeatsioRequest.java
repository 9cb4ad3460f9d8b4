package io.seatkeeper.server.sales.seatsio;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.handler.codec.http.QueryStringDecoder;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.server.json.InvalidJsonException;
import io.seatkeeper.server.json.JsonBody;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.CellRouting;
import io.seatkeeper.server.requests.Endpoint;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.requests.RouteBuilder;
import io.seatkeeper.server.route.Content;
import io.seatkeeper.server.route.RequestBody;
import io.seatkeeper.server.route.RouteAccess;
import io.seatkeeper.server.route.RouteScope;
import io.seatkeeper.server.route.SeatsioWire;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A request body, or an object in it, parsed as Seats.io does: fields that it does not know are
 * ignored, and null counts as absent.
 */
record SeatsioRequest(JsonObject json) {
  /** A route below the prefix. Some clients send a body with every method except GET. */
  static Route route(
      HttpMethod method, String path, CellRouting cells, Endpoint.Blocking endpoint) {
    String template = SeatsioWire.PREFIX + path;
    Endpoint guardedEndpoint =
        Endpoint.blocking(exchange -> {
          requireOwnWorkspace(exchange);
          return endpoint.respond(exchange);
        });
    RouteScope scope = RouteScope.EVENT.fits(template) ? RouteScope.EVENT : RouteScope.WORKSPACE;
    RouteBuilder route =
        method.equals(HttpMethod.GET)
            ? Route.get(template, scope, RouteAccess.SECRET)
            : Route.keyed(method, template, scope, RouteAccess.SECRET)
                .accepting(Content.ANY_JSON, RequestBody.DEFAULT_MAX_BYTES);
    return route.routedTo(cells).handleOnLoop(guardedEndpoint);
  }

  /** A key works in its own workspace only, and event keys recur in others. */
  static void requireOwnWorkspace(Exchange exchange) {
    String ownWorkspace = exchange.credential().workspace();
    for (String header : exchange.request().headers().getAll("X-Workspace-Key")) {
      if (!header.isEmpty() && !header.equals(ownWorkspace)) {
        throw Problem.of(Rejection.WORKSPACE_UNKNOWN, header).toException();
      }
    }
  }

  static SeatsioRequest of(Exchange exchange) throws IOException {
    return of("The body", body(exchange));
  }

  /** A request's body as any JSON value; an empty object for none. */
  static Object body(Exchange exchange) throws IOException {
    try (InputStream body = exchange.body().open()) {
      Object value =
          exchange.body().isEmpty() ? null : Json.decodeValue(JsonBody.decode(body.readAllBytes()));
      if (!UTF_8.newEncoder().canEncode(Json.encode(value))) {
        throw rejection("A string in the body contains an unpaired surrogate. Send valid Unicode.");
      }
      return value == null ? new JsonObject() : value;
    } catch (CharConversionException | DecodeException | InvalidJsonException _) {
      throw rejection("The body is not valid JSON.");
    }
  }

  static SeatsioRequest of(String subject, @Nullable Object value) {
    return new SeatsioRequest(requireType(JsonObject.class, "an object", subject, value));
  }

  /** All values of a query parameter. */
  static List<String> queryValues(Exchange exchange, String name) {
    try {
      return new QueryStringDecoder(exchange.request().uri())
          .parameters()
          .getOrDefault(name, List.of());
    } catch (IllegalArgumentException _) {
      throw rejection("The query cannot be decoded. Percent-encode it as UTF-8.");
    }
  }

  /** The first value of a query parameter; empty for none. */
  static String queryValue(Exchange exchange, String name) {
    return queryValues(exchange, name).stream().findFirst().orElse("");
  }

  static ApiResponse jsonResponse(JsonObject document) {
    return ApiResponse.json(200, document.toBuffer().getBytes());
  }

  static RuntimeException rejection(String sentence) {
    return Problem.of(ProblemCode.VALUE_INVALID, sentence).toException();
  }

  /** Omits null and empty strings, because some clients fail on null. */
  static void putIfPresent(JsonObject document, String name, @Nullable Object value) {
    if (value != null && !"".equals(value)) {
      document.put(name, value);
    }
  }

  private static <T> T requireType(
      Class<T> type, String kind, String subject, @Nullable Object value) {
    if (!type.isInstance(value)) {
      throw rejection(subject + " must be " + kind + ".");
    }
    return type.cast(value);
  }

  boolean has(String name) {
    return json.getValue(name) != null;
  }

  /** Whether a field is present with another text. */
  boolean differs(String name, String expected) {
    return has(name) && !text(name).equals(expected);
  }

  /** Empty when it is not there. */
  String text(String name) {
    return has(name) ? text(name, json.getValue(name)) : "";
  }

  /** Shops give numbers for order ids and category keys, too. */
  static String text(String subject, @Nullable Object value) {
    return value instanceof Number number
        ? number.toString()
        : requireType(String.class, "a string", subject, value);
  }

  int number(String name, int fallback) {
    return has(name)
        ? requireType(Integer.class, "a whole number", name, json.getValue(name))
        : fallback;
  }

  boolean flag(String name) {
    return has(name) && requireType(Boolean.class, "true or false", name, json.getValue(name));
  }

  @Nullable JsonObject object(String name) {
    return has(name) ? of(name, json.getValue(name)).json : null;
  }

  /** Empty when it is not there. */
  List<Object> items(String name) {
    return has(name)
        ? requireType(JsonArray.class, "a list", name, json.getValue(name)).stream().toList()
        : List.of();
  }

  List<String> texts(String name) {
    return items(name).stream().map(item -> text("Each of " + name, item)).toList();
  }

  /** The members of a list of objects; empty when it is not there. */
  List<SeatsioRequest> objects(String name) {
    return items(name).stream().map(item -> of("Each of " + name, item)).toList();
  }

  /** Numbers of places by the labels of their areas; empty when it is not there. */
  Map<String, Integer> quantities(String name) {
    SeatsioRequest values =
        new SeatsioRequest(Objects.requireNonNullElseGet(object(name), JsonObject::new));
    Map<String, Integer> quantities = new LinkedHashMap<>();
    for (String label : values.json.fieldNames()) {
      quantities.put(label, values.number(label, 0));
      if (values.number(label, 0) < 0) {
        throw rejection("The numbers in " + name + " must not be negative.");
      }
    }
    return quantities;
  }

  /** Rejects unsupported fields that would change the request's meaning if they were ignored. */
  void rejectUnsupported(String advice, String... names) {
    for (String name : names) {
      Object value = json.getValue(name);
      boolean empty =
          value == null
              || new JsonArray().equals(value)
              || new JsonObject().equals(value)
              || Boolean.FALSE.equals(value);
      if (!empty) {
        throw rejection("Seatkeeper does not support " + name + " here. " + advice);
      }
    }
  }
}
