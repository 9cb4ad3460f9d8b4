package io.seatkeeper.server.requests;

import io.seatkeeper.core.command.KeyRole;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.route.Content;
import io.seatkeeper.server.route.RequestBody;
import io.seatkeeper.server.route.RouteAccess;
import io.seatkeeper.server.route.RouteParameter;
import io.seatkeeper.server.route.RouteScope;
import io.seatkeeper.server.route.RouteTrait;
import io.vertx.core.http.HttpMethod;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * The one declaration of an HTTP operation. The request pipeline enforces it, and the OpenAPI
 * document is generated from it (ADR 0069).
 *
 * @param template the path, with parameters in braces: {@code /v1/events/{event}}
 * @param roles the roles of secret keys that may call it besides the owner
 * @param parameters those in the query and the headers
 * @param responses by status, without errors
 */
public record Route(
    HttpMethod method,
    String template,
    RouteScope scope,
    CellRouting cells,
    RouteAccess access,
    Set<KeyRole> roles,
    List<RouteParameter> parameters,
    RequestBody body,
    SortedMap<Integer, Content> responses,
    Set<RouteTrait> traits,
    Step step,
    Replay replay,
    Endpoint endpoint) {

  /** A request's part in a purchase, for admission control and rate limits. */
  public enum Step {
    /** Prepares a purchase, which is useless unless the buyer is then admitted. */
    PREPARES,
    /** Begins a purchase. */
    BEGINS,
    /** Comes from an outside service that reports on many purchases over few connections. */
    REPORTS,
    /** Anything else, including the requests that finish a purchase. */
    NONE
  }

  /** The response to a request with a secret key that is repeated with its idempotency key. */
  public enum Replay {
    /**
     * The first response, from the idempotency cache. The default of all that changes something.
     */
    CACHED,
    /** No second effect, and what a GET of the path returns: the response has personal data. */
    CURRENT_STATE,
    /**
     * The endpoint runs again. For reads, and for the steps of a purchase: the engine deduplicates
     * their commands without a second log entry.
     */
    BY_ENDPOINT
  }

  /** The query parameter that asks for a linearizable read. */
  public static final String CONSISTENCY = "consistency";

  /** The query parameter that carries a causal token. */
  public static final String AFTER = "after";

  /** A GET that ignores causal tokens. */
  public static RouteBuilder get(String template, RouteScope scope, RouteAccess access) {
    return new RouteBuilder(HttpMethod.GET, template, scope, access).replaying(Replay.BY_ENDPOINT);
  }

  /** A GET of replicated state, which waits for causal tokens. */
  public static RouteBuilder read(String template, RouteScope scope, RouteAccess access) {
    return get(template, scope, access).with(RouteTrait.CAUSAL);
  }

  /** A POST that requires an idempotency key. */
  public static RouteBuilder post(String template, RouteScope scope, RouteAccess access) {
    return keyed(HttpMethod.POST, template, scope, access);
  }

  /** A POST that is safe to repeat without an idempotency key. */
  public static RouteBuilder postUnkeyed(String template, RouteScope scope, RouteAccess access) {
    return new RouteBuilder(HttpMethod.POST, template, scope, access).replaying(Replay.BY_ENDPOINT);
  }

  /** A request of any method that requires an idempotency key. */
  public static RouteBuilder keyed(
      HttpMethod method, String template, RouteScope scope, RouteAccess access) {
    return new RouteBuilder(method, template, scope, access).with(RouteTrait.KEYED);
  }

  /** A PUT, whose idempotency key is optional. */
  public static RouteBuilder put(String template, RouteScope scope, RouteAccess access) {
    return new RouteBuilder(HttpMethod.PUT, template, scope, access);
  }

  /** A DELETE, whose idempotency key is optional. */
  public static RouteBuilder delete(String template, RouteScope scope, RouteAccess access) {
    return new RouteBuilder(HttpMethod.DELETE, template, scope, access);
  }

  /** The method and the path, such as {@code GET /v1/events}. */
  public String name() {
    return method + " " + template;
  }

  public boolean has(RouteTrait trait) {
    return traits.contains(trait);
  }

  /** The largest body that it accepts; 0 for none. */
  public int maxBodyBytes() {
    return body.maxBytes();
  }

  public boolean acceptsPicture() {
    return body.content().equals(Content.PICTURE);
  }

  public boolean allows(KeyRole role) {
    return role == KeyRole.OWNER || roles.contains(role);
  }

  /** Enforces {@link RouteScope#CLUSTER}. */
  public Route withScopeCheck(ApiKeyCache keys) {
    return scope == RouteScope.CLUSTER ? withEndpoint(requiringClusterAccess(keys)) : this;
  }

  private Endpoint requiringClusterAccess(ApiKeyCache keys) {
    return exchange -> {
      keys.requireClusterAccess(exchange.credential());
      endpoint.handle(exchange);
    };
  }

  public Route withEndpoint(Endpoint other) {
    return copy(access, other);
  }

  /** A route with {@link RouteAccess#INSIDE} as it is served to a caller who may be a stranger. */
  public Route requiringSecretKey(ApiKeyCache keys) {
    return copy(RouteAccess.SECRET, requiringClusterAccess(keys));
  }

  private Route copy(RouteAccess newAccess, Endpoint newEndpoint) {
    return new Route(
        method,
        template,
        scope,
        cells,
        newAccess,
        roles,
        parameters,
        body,
        responses,
        traits,
        step,
        replay,
        newEndpoint);
  }

  /** Whether it ignores credentials. */
  public boolean isOpen() {
    return access == RouteAccess.OPEN || access == RouteAccess.INSIDE;
  }

  /** Whether it has priority under load, as bookings, payments, extensions and releases do. */
  public boolean hasPriority() {
    return step == Step.NONE && !method.equals(HttpMethod.GET);
  }

  public boolean beginsPurchase() {
    return step == Step.BEGINS;
  }

  public boolean acceptsQuery(String name) {
    return declaresQuery(name)
        || (has(RouteTrait.CAUSAL) && (name.equals(AFTER) || name.equals(CONSISTENCY)));
  }

  /** The query parameter that carries the causal token, if any. */
  public @Nullable String causalParameter() {
    return has(RouteTrait.CAUSAL) && !declaresQuery(AFTER) ? AFTER : null;
  }

  private boolean declaresQuery(String name) {
    for (RouteParameter parameter : parameters) {
      if (parameter.name().equals(name) && parameter.isQuery()) {
        return true;
      }
    }
    return false;
  }
}
