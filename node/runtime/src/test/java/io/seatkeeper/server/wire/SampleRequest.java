package io.seatkeeper.server.wire;

import io.seatkeeper.server.json.JsonShape;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.RouteAccess;
import io.seatkeeper.server.route.RouteTrait;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A request that its route accepts: what mutations start from.
 *
 * @param segments the path's segments, undecoded; those of parameters at {@code parameters}
 * @param parameters which segments stand for the template's parameters
 * @param query what follows the question mark; empty for nothing
 * @param key the workspace key shown; null for none
 * @param body the body; null for none
 * @param shape what the body must look like; null for none and for drawings
 * @param methods the methods that the path takes
 * @param session the headers of a staff session, for routes that take no key
 */
record SampleRequest(
    Route route,
    List<String> segments,
    List<Integer> parameters,
    String query,
    @Nullable String key,
    @Nullable String body,
    JsonShape.@Nullable Fields shape,
    Set<String> methods,
    Map<String, String> session) {
  String method() {
    return route.method().name();
  }

  boolean whatever() {
    return true;
  }

  boolean hasBody() {
    return body != null;
  }

  boolean hasJson() {
    return body != null && contentType().equals("application/json");
  }

  String contentType() {
    boolean isTable = route.body().compressed() && route.template().startsWith("/v1/events/");
    return route.acceptsPicture() ? "image/webp" : isTable ? "text/csv" : "application/json";
  }

  boolean hasNoBody() {
    return body == null;
  }

  boolean shaped() {
    return shape != null;
  }

  boolean hasField() {
    return shaped() && !"{}".equals(body);
  }

  boolean isDrawing() {
    return hasJson() && shape == null;
  }

  boolean keyed() {
    return route.has(RouteTrait.KEYED);
  }

  boolean causal() {
    return route.has(RouteTrait.CAUSAL);
  }

  boolean needsKey() {
    return route.access() == RouteAccess.SECRET || route.access() == RouteAccess.PUBLIC;
  }

  boolean looksAtKey() {
    return switch (route.access()) {
      case OPEN, INSIDE, TOLERANT -> false;
      case OPTIONAL, PUBLIC, SECRET -> true;
    };
  }

  boolean namesSomething() {
    return !parameters.isEmpty();
  }

  boolean hasQuery() {
    return !query.isEmpty();
  }

  boolean hasPages() {
    return route.acceptsQuery("limit");
  }

  @Override
  public String toString() {
    return method() + " " + route.template();
  }
}
