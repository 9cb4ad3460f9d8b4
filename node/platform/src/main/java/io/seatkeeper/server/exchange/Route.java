package io.seatkeeper.server.exchange;

import io.seatkeeper.server.route.RouteAccess;
import io.seatkeeper.core.command.KeyRole;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.vertx.core.http.HttpMethod;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP method and path, and the endpoint that handles them.
 *
 * @param template the path, with parameters in braces: {@code /v1/events/{event}}
 * @param access the key it asks for
 * @param roles the roles of secret keys that may call it besides the owner; none by default
 * @param bodyBytes the largest body it takes; 0 for none
 * @param packed whether its bodies may be long: they may come compressed, and are kept so
 * @param picture whether its body is a picture, and no JSON
 * @param keyed whether it needs an idempotency key
 * @param step what it is to a purchase: of those who begin only as many are let in as the node
 *     takes
 * @param query the query parameters it takes
 * @param causal whether it is a read that waits for a causal token, which is named by the header
 *     {@code Seatkeeper-Token} or, where it takes no other {@code after}, by {@code ?after=}
 * @param replay what a request gets that is repeated with its idempotency key
 */
public record Route(
    HttpMethod method,
    String template,
    RouteAccess access,
    Set<KeyRole> roles,
    int bodyBytes,
    boolean packed,
    boolean picture,
    boolean keyed,
    Step step,
    List<String> query,
    boolean causal,
    Replay replay,
    Endpoint endpoint) {
  /** What a request is to a purchase. */
  public enum Step {
    /** It prepares one: worth nothing to somebody who is not let in afterwards. */
    PREPARES,
    /** It begins one. */
    BEGINS,
    /** Somebody's service tells of many of them over few connections, and is no buyer. */
    REPORTS,
    /** Anything else, such as what finishes one. */
    NONE
  }

  /** What a request with a secret key gets when it is repeated with its idempotency key. */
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

  /** The largest body where nothing else is said. */
  public static final int BODY_BYTES = 1024 * 1024;

  /** The query parameter that asks for more than what this node has. */
  public static final String CONSISTENCY = "consistency";

  /** The query parameter that carries a causal token. */
  public static final String AFTER = "after";

  public Route {
    roles = Set.copyOf(roles);
    query = List.copyOf(query);
  }

  /** A read. */
  public static Route get(String template, RouteAccess access, Endpoint endpoint) {
    return plain(HttpMethod.GET, template, access, 0, endpoint).replaying(Replay.BY_ENDPOINT);
  }

  /** A read of the state, which waits for causal tokens. */
  public static Route read(String template, RouteAccess access, Endpoint endpoint) {
    return new Route(
        HttpMethod.GET,
        template,
        access,
        Set.of(),
        0,
        false,
        false,
        false,
        Step.NONE,
        List.of(),
        true,
        Replay.BY_ENDPOINT,
        endpoint);
  }

  /** A change that needs an idempotency key. */
  public static Route change(
      HttpMethod method, String template, RouteAccess access, Endpoint endpoint) {
    return new Route(
        method,
        template,
        access,
        Set.of(),
        BODY_BYTES,
        false,
        false,
        true,
        Step.NONE,
        List.of(),
        false,
        Replay.CACHED,
        endpoint);
  }

  /** A replacement; its idempotency key is optional. */
  public static Route put(String template, RouteAccess access, Endpoint endpoint) {
    return plain(HttpMethod.PUT, template, access, BODY_BYTES, endpoint);
  }

  /** A request with a body that changes nothing durable. */
  public static Route ask(String template, RouteAccess access, Endpoint endpoint) {
    return plain(HttpMethod.POST, template, access, BODY_BYTES, endpoint)
        .replaying(Replay.BY_ENDPOINT);
  }

  /** A removal; its idempotency key is optional. */
  public static Route delete(String template, RouteAccess access, Endpoint endpoint) {
    return plain(HttpMethod.DELETE, template, access, 0, endpoint);
  }

  private static Route plain(
      HttpMethod method, String template, RouteAccess access, int bodyBytes, Endpoint endpoint) {
    return new Route(
        method,
        template,
        access,
        Set.of(),
        bodyBytes,
        false,
        false,
        false,
        Step.NONE,
        List.of(),
        false,
        Replay.CACHED,
        endpoint);
  }

  /** The same as the HTTPS port has it. */
  Route overTls() {
    return access == RouteAccess.INSIDE
        ? new Route(
            method,
            template,
            RouteAccess.SECRET,
            roles,
            bodyBytes,
            packed,
            picture,
            keyed,
            step,
            query,
            causal,
            replay,
            endpoint)
        : this;
  }

  /** Whether it asks for no key, and looks at none. */
  boolean isOpen() {
    return access == RouteAccess.OPEN || access == RouteAccess.INSIDE;
  }

  /** The same route, open to secret keys with these roles as well as to the owner. */
  public Route allowing(KeyRole... allowed) {
    return new Route(
        method,
        template,
        access,
        Set.of(allowed),
        bodyBytes,
        packed,
        picture,
        keyed,
        step,
        query,
        causal,
        replay,
        endpoint);
  }

  /** Whether a secret key with this role may call the route. */
  boolean allows(KeyRole role) {
    return role == KeyRole.OWNER || roles.contains(role);
  }

  /** The same with query parameters. */
  public Route taking(String... names) {
    return new Route(
        method,
        template,
        access,
        roles,
        bodyBytes,
        packed,
        picture,
        keyed,
        step,
        List.of(names),
        causal,
        replay,
        endpoint);
  }

  /** The same, but what it changes is not for the keys of a trial beside a real sale. */
  public Route forAllNodes(ApiKeyCache keys) {
    Endpoint guarded =
        exchange -> {
          keys.requireSay(exchange.credential());
          endpoint.handle(exchange);
        };
    return method.equals(HttpMethod.GET) ? this : answeredBy(guarded);
  }

  /** The same with another endpoint. */
  public Route answeredBy(Endpoint other) {
    return new Route(
        method, template, access, roles, bodyBytes, packed, picture, keyed, step, query, causal,
        replay, other);
  }

  /** The same with another rule for repeated requests. */
  public Route replaying(Replay other) {
    return new Route(
        method, template, access, roles, bodyBytes, packed, picture, keyed, step, query, causal,
        other, endpoint);
  }

  /** The same as a step of a purchase. */
  public Route as(Step other) {
    return new Route(
        method, template, access, roles, bodyBytes, packed, picture, keyed, other, query, causal,
        replay, endpoint);
  }

  /** The same for bodies that may be long; its endpoint reads them as a stream. */
  public Route withLongBody(int bytes) {
    return new Route(
        method, template, access, roles, bytes, true, picture, keyed, step, query, causal, replay,
        endpoint);
  }

  /** The same for a picture; its endpoint reads it as a stream. */
  public Route withPicture(int bytes) {
    return new Route(
        method, template, access, roles, bytes, packed, true, keyed, step, query, causal, replay,
        endpoint);
  }

  /**
   * Whether it goes before others where places are few: it changes something, and begins nothing.
   * Bookings, payments, extensions and releases do.
   */
  boolean goesFirst() {
    return step == Step.NONE && !method.equals(HttpMethod.GET);
  }

  /** Whether it begins a purchase. */
  boolean begins() {
    return step == Step.BEGINS;
  }

  /** Whether the route takes a query parameter. */
  boolean takes(String name) {
    return query.contains(name) || (causal && (name.equals(AFTER) || name.equals(CONSISTENCY)));
  }

  /** The name of the query parameter that carries the causal token, if one does. */
  @Nullable String causalParameter() {
    return causal && !query.contains(AFTER) ? AFTER : null;
  }
}
