package io.seatkeeper.server.sales.seats;

import static io.seatkeeper.server.route.RouteAccess.OPEN;
import static io.seatkeeper.server.route.RouteScope.EVENT;

import io.seatkeeper.replication.CausalToken;
import io.seatkeeper.replication.CausalTokenException;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.livefeed.EncodedSeatMap;
import io.seatkeeper.server.livefeed.EncodedSeatMapCache;
import io.seatkeeper.server.livefeed.EncodedSeatMapCache.CachedMap;
import io.seatkeeper.server.livefeed.EventUnknownException;
import io.seatkeeper.server.livefeed.LiveFeed;
import io.seatkeeper.server.livefeed.TooManyWatchersException;
import io.seatkeeper.server.network.Gzip;
import io.seatkeeper.server.pipeline.CausalReads;
import io.seatkeeper.server.pipeline.RequestPipeline;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.Content;
import io.seatkeeper.server.sales.seats.SeatResponses.AreaState;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Endpoints for an event's full seat map and its live updates. */
public final class LiveEndpoints {
  private static final int WATCHERS_RETRY_SECONDS = 5;

  private final TimeSource time;
  private final EncodedSeatMapCache cache;
  private final LiveFeed feed;
  private final Executor executor;

  /**
   * Creates the endpoints.
   *
   * @param executor builds and compresses maps off the event loops
   */
  public LiveEndpoints(
      EncodedSeatMapCache cache, LiveFeed feed, Executor executor, TimeSource time) {
    this.cache = cache;
    this.feed = feed;
    this.executor = executor;
    this.time = time;
  }

  public List<Route> routes() {
    return List.of(
        Route.read("/v1/events/{event}/objects", EVENT, OPEN)
            .header("If-None-Match")
            .returning(200, Content.schema("ObjectMap", AreaState.class))
            .returning(304)
            .handleOnLoop(this::serveSeatMap),
        Route.get("/v1/events/{event}/changes", EVENT, OPEN)
            .header("Last-Event-ID")
            .returning(200, Content.EVENT_STREAM)
            .handleOnLoop(this::streamChanges));
  }

  private void serveSeatMap(Exchange exchange) {
    String ifNoneMatch = exchange.header(HttpHeaders.IF_NONE_MATCH);
    String acceptEncoding = exchange.header(HttpHeaders.ACCEPT_ENCODING);
    boolean gzip = Gzip.isAccepted(acceptEncoding);
    var _ =
        readSeatMap(exchange)
            .thenApplyAsync(
                reading -> {
                  long age = feed.ageMillis(exchange.param("event"));
                  return seatMapResponse(reading, age, ifNoneMatch, gzip);
                },
                executor)
            .whenComplete((response, failure) ->
                exchange
                    .loop()
                    .post(() -> {
                      if (failure == null) {
                        exchange.respond(response);
                      } else {
                        exchange.reject(toProblem(exchange, failure));
                      }
                    }));
  }

  private CompletableFuture<CachedMap> readSeatMap(Exchange exchange) {
    String event = exchange.param("event");
    return CausalReads.isLinearizable(exchange)
        ? cache.readFresh(event)
        : cache.read(event, causalToken(exchange));
  }

  /** The request pipeline has waited for the token's index; the map must reflect it too. */
  private static @Nullable CausalToken causalToken(Exchange exchange) {
    String inQuery = exchange.query(Route.AFTER);
    String text = inQuery == null ? exchange.header(RequestPipeline.SEATKEEPER_TOKEN) : inQuery;
    try {
      return text == null ? null : CausalToken.parse(text);
    } catch (CausalTokenException e) {
      throw new IllegalStateException("a malformed token passed request validation", e);
    }
  }

  private ApiResponse seatMapResponse(
      CachedMap reading, long minAgeMillis, @Nullable String ifNoneMatch, boolean gzip) {
    EncodedSeatMap map = reading.map();
    long ageMillis = Math.max(minAgeMillis, reading.ageMillis(time.nanos()));
    ApiResponse response;
    if (map.matchesEtag(ifNoneMatch)) {
      response = ApiResponse.empty(304);
    } else if (gzip) {
      response = ApiResponse.json(200, map.gzip(ageMillis)).withHeader("content-encoding", "gzip");
    } else {
      response = ApiResponse.json(200, map.json(ageMillis));
    }
    return response
        .withHeader("etag", map.etag())
        .withHeader("cache-control", "no-cache")
        .withHeader("vary", "accept-encoding")
        .withHeader(RequestPipeline.SEATKEEPER_TOKEN.toString(), map.token().toString());
  }

  private void streamChanges(Exchange exchange) {
    if (exchange.request().method().equals(HttpMethod.HEAD)) {
      exchange.respond(ApiResponse.of(200, "text/event-stream", new byte[0]));
      return;
    }
    String event = exchange.param("event");
    String lastEventId = exchange.header("last-event-id");
    var _ =
        feed.watch(event, lastEventId, exchange.request(), exchange::startStream)
            .onFailure(failure -> exchange.reject(toProblem(exchange, failure)));
  }

  private static Problem toProblem(Exchange exchange, Throwable failure) {
    Throwable cause = failure;
    while (cause instanceof CompletionException && cause.getCause() != null) {
      cause = cause.getCause();
    }
    return switch (cause) {
      case EventUnknownException _ -> Problems.eventUnknown(exchange.param("event"));
      case TooManyWatchersException _ -> Problems.overloaded(WATCHERS_RETRY_SECONDS);
      default -> Problems.of(cause);
    };
  }
}
