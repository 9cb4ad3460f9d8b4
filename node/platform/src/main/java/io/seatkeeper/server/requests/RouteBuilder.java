package io.seatkeeper.server.requests;

import io.seatkeeper.core.command.KeyRole;
import io.seatkeeper.server.json.JsonBody;
import io.seatkeeper.server.route.Content;
import io.seatkeeper.server.route.RequestBody;
import io.seatkeeper.server.route.RouteAccess;
import io.seatkeeper.server.route.RouteParameter;
import io.seatkeeper.server.route.RouteScope;
import io.seatkeeper.server.route.RouteTrait;
import io.vertx.core.http.HttpMethod;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Declares a {@link Route}, ending with its handler. Only owners may call it unless roles are
 * added.
 */
public final class RouteBuilder {

  private final HttpMethod method;
  private final String template;
  private final RouteScope scope;
  private final RouteAccess access;
  private final List<RouteParameter> parameters = new ArrayList<>();
  private final SortedMap<Integer, Content> responses = new TreeMap<>();
  private final Set<RouteTrait> traits = EnumSet.noneOf(RouteTrait.class);
  private CellRouting cells;
  private Set<KeyRole> roles = Set.of();
  private RequestBody body = RequestBody.NONE;
  private Route.Step step = Route.Step.NONE;
  private Route.Replay replay = Route.Replay.CACHED;

  RouteBuilder(HttpMethod method, String template, RouteScope scope, RouteAccess access) {
    if (!scope.fits(template)) {
      throw new IllegalArgumentException(template + " does not have the scope " + scope);
    }
    this.method = method;
    this.template = template;
    this.scope = scope;
    this.cells = CellRouting.of(scope);
    this.access = access;
  }

  /** Replaces the {@linkplain CellRouting#of default} of its scope. */
  public RouteBuilder routedTo(CellRouting routing) {
    cells = routing;
    return this;
  }

  public RouteBuilder allowing(KeyRole... allowedRoles) {
    roles = Set.of(allowedRoles);
    return this;
  }

  public RouteBuilder with(RouteTrait... newTraits) {
    traits.addAll(List.of(newTraits));
    return this;
  }

  public RouteBuilder replaying(Route.Replay rule) {
    replay = rule;
    return this;
  }

  public RouteBuilder purchaseStep(Route.Step purchaseStep) {
    step = purchaseStep;
    return this;
  }

  /** Adds optional text parameters. Generated clients take all parameters in declaration order. */
  public RouteBuilder query(String... names) {
    return addParameters("query", false, "string", names);
  }

  public RouteBuilder requiredQuery(String... names) {
    return addParameters("query", true, "string", names);
  }

  public RouteBuilder booleanQuery(String... names) {
    return addParameters("query", false, "boolean", names);
  }

  public RouteBuilder integerQuery(String... names) {
    return addParameters("query", false, "integer", names);
  }

  public RouteBuilder header(String name) {
    return addParameters("header", false, "string", name);
  }

  public RouteBuilder requiredHeader(String name) {
    return addParameters("header", true, "string", name);
  }

  private RouteBuilder addParameters(
      String location, boolean required, String type, String... names) {
    for (String name : names) {
      parameters.add(new RouteParameter(name, location, required, type));
    }
    return this;
  }

  /** Accepts a record, which the handler gets from {@link Exchange#body(Class)}. */
  public RouteBuilder accepting(Class<? extends Record> type) {
    body =
        new RequestBody(
            new Content.OfRecord(type), RequestBody.DEFAULT_MAX_BYTES, false, JsonBody.of(type));
    return this;
  }

  /** Accepts a body that the handler parses itself. */
  public RouteBuilder accepting(Content content, int maxBytes) {
    body = new RequestBody(content, maxBytes, false, null);
    return this;
  }

  /** Accepts a file, which may be compressed. The handler reads it as a stream. */
  public RouteBuilder acceptingUpload(Content content, int maxBytes) {
    body = new RequestBody(content, maxBytes, true, null);
    return this;
  }

  public RouteBuilder returning(int status, Class<? extends Record> type) {
    return returning(status, new Content.OfRecord(type));
  }

  /** Adds a response. A spreadsheet makes the route {@link RouteTrait#BACKGROUND}. */
  public RouteBuilder returning(int status, Content content) {
    responses.put(status, content);
    return content.equals(Content.CSV) || content.equals(Content.XLSX)
        ? with(RouteTrait.BACKGROUND)
        : this;
  }

  public RouteBuilder returning(int status) {
    return returning(status, Content.NONE);
  }

  /** Ends with a handler that runs on a virtual thread, and may block. */
  public Route handle(Endpoint.Blocking handler) {
    return handleOnLoop(Endpoint.blocking(handler));
  }

  /** Ends with a handler that runs on the event loop. */
  public Route handleOnLoop(Endpoint handler) {
    return new Route(
        method,
        template,
        scope,
        cells,
        access,
        roles,
        List.copyOf(parameters),
        body,
        Collections.unmodifiableSortedMap(responses),
        Collections.unmodifiableSet(traits),
        step,
        replay,
        handler);
  }
}
