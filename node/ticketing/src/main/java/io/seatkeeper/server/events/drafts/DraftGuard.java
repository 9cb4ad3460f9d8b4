package io.seatkeeper.server.events.drafts;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.auth.Session;
import io.seatkeeper.server.auth.SessionCookie;
import io.seatkeeper.server.events.drafts.DraftPosters.Draft;
import io.seatkeeper.server.events.pictures.PictureEndpoints;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.RequestValidator;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.CacheHeaders;
import io.seatkeeper.server.route.PageAudience;
import io.seatkeeper.server.route.RouteAccess;
import io.seatkeeper.server.route.RouteScope;
import io.seatkeeper.server.route.RouteTrait;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes a draft an unknown event to everybody but its workspace's staff and the holders of a
 * preview token (ADR 0082). Requests for announced events pass without leaving the event loop.
 */
public record DraftGuard(
    EventDirectory events,
    DraftPosters posters,
    ApiKeyCache keys,
    PreviewTokens previews,
    TimeSource time) {
  /** The event's key follows. {@code page-start.js} sets this cookie from a link's fragment. */
  private static final String COOKIE = "seatkeeper-preview-";

  /** What a request's caller may learn about the event in its path. */
  private sealed interface Verdict {
    /** The event is no draft. */
    record Pass() implements Verdict {}

    /** The caller may see the draft, but no cache may keep it. */
    record Private() implements Verdict {}

    /** The route checks the key in the link of an order or a waiting list entry. */
    record IfLinkIsValid(String cookie) implements Verdict {}
  }

  /** The caller's credentials, copied from the request for use on another thread. */
  private record Caller(@Nullable String key, @Nullable String session, @Nullable String preview) {
    static Caller of(HttpServerRequest request, String event) {
      return new Caller(
          RequestValidator.apiKeyOrNull(request),
          SessionCookie.read(request),
          SessionCookie.read(request, COOKIE + event));
    }
  }

  /** Guards a route that strangers can call for an event. */
  public Route wrapRoute(Route route) {
    if (route.template().equals(PictureEndpoints.PATH)) {
      return route.withEndpoint(exchange -> guardPicture(route, exchange));
    }
    if (route.access() == RouteAccess.SECRET || !route.template().contains("{event}")) {
      return route;
    }
    return route.withEndpoint(exchange -> {
      String key = exchange.param("event");
      EventMetadata metadata = events.findCached(WorkspaceScope.any(), key);
      if (metadata != null && (!metadata.draft() || isSaleByStaff(route, exchange, metadata))) {
        route.endpoint().handle(exchange);
        return;
      }
      Caller caller = Caller.of(exchange.request(), key);
      exchange.offload(() -> judge(route, key, caller), verdict -> serve(route, exchange, verdict));
    });
  }

  private void guardPicture(Route route, Exchange exchange) {
    exchange.offload(
        () -> posters.draftsOf(exchange.param("picture")),
        drafts -> {
          if (drafts.isEmpty()) {
            route.endpoint().handle(exchange);
            return;
          }
          Map<Draft, Caller> callers = new HashMap<>();
          drafts.forEach(draft -> callers.put(draft, Caller.of(exchange.request(), draft.key())));
          exchange.offload(() -> judgePicture(callers), verdict -> serve(route, exchange, verdict));
        });
  }

  private Verdict judgePicture(Map<Draft, Caller> callers) {
    if (callers.entrySet().stream().noneMatch(entry -> maySee(entry.getValue(), entry.getKey()))) {
      throw PictureEndpoints.unknownPicture();
    }
    return new Verdict.Private();
  }

  /** The pipeline has authenticated these callers, and their responses are never cached. */
  private static boolean isSaleByStaff(Route route, Exchange exchange, EventMetadata event) {
    return route.access().needsKey() && isStaff(exchange.credential(), event.workspace());
  }

  /**
   * Rejects unknown events too, because an endpoint may validate the request before it looks for
   * the event, and the different error would give a draft away.
   */
  private Verdict judge(Route route, String key, Caller caller) {
    EventMetadata event = events.findOrNull(WorkspaceScope.any(), key);
    boolean byLink = route.scope() == RouteScope.ORDER || route.has(RouteTrait.NEEDS_LINK_KEY);
    if (event == null && byLink) {
      return new Verdict.Pass();
    }
    if (event == null) {
      // A retry may still find an event that was deleted.
      event = events.findIncludingDeleted(WorkspaceScope.any(), key);
    }
    if (!event.isDraftNow()) {
      return new Verdict.Pass();
    }
    if (maySee(caller, Draft.of(event))) {
      return new Verdict.Private();
    }
    if (!byLink) {
      throw Problems.eventUnknown(key).toException();
    }
    return new Verdict.IfLinkIsValid(
        COOKIE + key + "=" + previews.issue(Draft.of(event)).text() + "; Path=/; SameSite=Lax");
  }

  private static void serve(Route route, Exchange exchange, Verdict verdict) {
    switch (verdict) {
      case Verdict.Pass _ -> {}
      case Verdict.Private _ ->
          exchange.interceptResponse(response -> exchange.respond(uncached(response)));
      case Verdict.IfLinkIsValid(String cookie) -> {
        exchange.translateProblems(problem ->
            problem.status() == 403 || problem.status() == 404
                ? Problems.eventUnknown(exchange.param("event"))
                : problem);
        if (route.method().equals(HttpMethod.GET)) {
          String secure = SessionCookie.isHttps(exchange.request()) ? "; Secure" : "";
          // The holder of a ticket needs the event's name and date, too.
          exchange.interceptResponse(response ->
              exchange.respond(uncached(response).withHeader("set-cookie", cookie + secure)));
        }
      }
    }
    route.endpoint().handle(exchange);
  }

  private static ApiResponse uncached(ApiResponse response) {
    return response.replaceHeader("cache-control", CacheHeaders.NEVER);
  }

  /** Decides how an event's page is served to a visitor. Does not block. */
  public CompletionStage<PageAudience.Access> pageAccess(HttpServerRequest request, String key) {
    Caller caller = Caller.of(request, key);
    return events
        .findAsync(WorkspaceScope.any(), key)
        .thenCompose(event ->
            event.isEmpty() || !event.get().draft()
                ? CompletableFuture.completedStage(PageAudience.Access.PUBLIC)
                : CompletableFuture.supplyAsync(
                    () -> pageAccess(caller, event.get()), Thread::startVirtualThread));
  }

  private PageAudience.Access pageAccess(Caller caller, EventMetadata event) {
    if (!event.isDraftNow()) {
      return PageAudience.Access.PUBLIC;
    }
    return maySee(caller, Draft.of(event))
        ? PageAudience.Access.PRIVATE
        : PageAudience.Access.HIDDEN;
  }

  private boolean maySee(Caller caller, Draft event) {
    keys.refresh();
    Session session =
        caller.session == null ? null : keys.verifySession(caller.session, time.millis());
    return Stream.of(
                caller.key == null ? null : keys.lookUp(caller.key),
                session == null ? null : session.credential())
            .anyMatch(credential -> isStaff(credential, event.workspace()))
        || (caller.preview != null && previews.isValid(event, caller.preview));
  }

  private static boolean isStaff(@Nullable Credential credential, String workspace) {
    return credential != null && credential.secret() && credential.workspace().equals(workspace);
  }
}
