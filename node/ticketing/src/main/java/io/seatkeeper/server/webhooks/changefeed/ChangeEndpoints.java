package io.seatkeeper.server.webhooks.changefeed;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.requests.CellRouting.Fixed.LOCAL;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;

import io.seatkeeper.replication.ShardException;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.CellRouting;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.Content;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.WorkspaceScope;
import io.seatkeeper.server.webhooks.changefeed.ChangeBodies.ChangePage;
import io.seatkeeper.server.webhooks.changefeed.ChangeBodies.WorkspaceChange;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Endpoints that serve the change feed: paginated, by long polling, or as a stream. */
public final class ChangeEndpoints implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ChangeEndpoints.class);
  private static final String EVENT_STREAM = "text/event-stream";
  private static final int PAGE = 100;
  private static final int MAX_PAGE_SIZE = 1000;

  /** Shorter than a gateway's response timeout. */
  private static final int MAX_WAIT_SECONDS = 15;

  private static final int MAX_WAITING = 64;
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
  private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(10);
  private static final long WRITE_TIMEOUT_SECONDS = 30;

  private final TimeSource time;
  private final MergedChangeFeed feed;
  private final EventDirectory events;
  private final Semaphore waiting = new Semaphore(MAX_WAITING);
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  public ChangeEndpoints(MergedChangeFeed feed, EventDirectory events, TimeSource time) {
    this.feed = feed;
    this.events = events;
    this.time = time;
  }

  private record FeedQuery(ChangeFilter filter, String after, int limit) {}

  private record FirstPage(FeedQuery query, ChangePage page) {}

  /** Writes the response to a long poll or stream. */
  @FunctionalInterface
  private interface ResponseTask {
    void writeTo(HttpServerResponse response)
        throws InterruptedException, ExecutionException, TimeoutException;
  }

  public List<Route> routes() {
    return List.of(
        Route.read("/v1/changes", WORKSPACE, SECRET)
            .routedTo(CellRouting.homeOfQueryOr(LOCAL))
            .allowing(READER, BOX_OFFICE)
            .query("after", "event", "types")
            .integerQuery("limit", "wait")
            .returning(200, ChangePage.class)
            .handleOnLoop(this::list),
        Route.read("/v1/changes/stream", WORKSPACE, SECRET)
            .routedTo(CellRouting.homeOfQueryOr(LOCAL))
            .allowing(READER, BOX_OFFICE)
            .query("after", "event", "types")
            .header("Last-Event-ID")
            .returning(200, Content.EVENT_STREAM)
            .handleOnLoop(this::stream));
  }

  private FeedQuery parseQuery(Exchange exchange, @Nullable String after)
      throws InterruptedException {
    String types = exchange.query("types");
    ChangeTypeFilter typeFilter =
        ChangeTypeFilter.parse(
            types == null ? List.of() : List.of(types.split(",", -1)),
            sentence -> Problem.of(ProblemCode.QUERY_INVALID, sentence).withField("types"));
    String event = exchange.query("event");
    if (event != null) {
      var _ = events.findIncludingDeleted(WorkspaceScope.of(exchange), event);
    }
    String cursor = feed.resolveCursor(after, event != null);
    Set<String> keys = event == null ? Set.of() : Set.of(EventDirectory.keyOf(event));
    return new FeedQuery(
        new ChangeFilter(exchange.credential().workspace(), keys, typeFilter),
        cursor,
        (int) exchange.query("limit", 1, MAX_PAGE_SIZE, PAGE));
  }

  private void list(Exchange exchange) {
    Duration wait = Duration.ofSeconds(exchange.query("wait", 0, MAX_WAIT_SECONDS, 0));
    exchange.offload(
        () -> {
          FeedQuery query = parseQuery(exchange, exchange.query(Route.AFTER));
          return new FirstPage(query, feed.read(query.filter, query.after, query.limit));
        },
        first -> {
          if (wait.isZero() || hasChanges(first.page)) {
            exchange.respond(ApiResponse.json(200, first.page));
          } else {
            respondAsync(
                exchange,
                ApiResponse.JSON,
                response -> {
                  ChangePage next = awaitChanges(first.query, first.page, wait, response);
                  ChangePage page = exchange.isStillAuthenticated() ? next : first.page;
                  awaitWrite(
                      response.end(Buffer.buffer(Json.type(ChangePage.class).toJsonBytes(page))));
                });
          }
        });
  }

  private static boolean hasChanges(ChangePage page) {
    return page.more() || !page.items().isEmpty();
  }

  /** Blocks until there are changes after a page; returns an empty page on timeout. */
  private ChangePage awaitChanges(
      FeedQuery query, ChangePage last, Duration wait, HttpServerResponse response)
      throws InterruptedException {
    long endNanos = time.nanos() + wait.toNanos();
    ChangePage page = new ChangePage(List.of(), last.cursor(), false);
    boolean atOnce = last.more();
    while (!hasChanges(page) && time.nanos() - endNanos < 0 && !response.closed()) {
      time.sleep(atOnce ? Duration.ZERO : POLL_INTERVAL);
      atOnce = false;
      try {
        page = feed.read(query.filter, page.cursor(), query.limit);
      } catch (ShardException | ProblemException e) {
        LOG.debug("Could not read changes; will retry: {}", e.getMessage());
      }
    }
    return page;
  }

  private void stream(Exchange exchange) {
    if (exchange.request().method().equals(HttpMethod.HEAD)) {
      exchange.respond(ApiResponse.of(200, EVENT_STREAM, new byte[0]));
      return;
    }
    String lastEventId = exchange.header("last-event-id");
    exchange.offload(
        () -> parseQuery(exchange, lastEventId == null ? exchange.query(Route.AFTER) : lastEventId),
        query ->
            respondAsync(
                exchange,
                EVENT_STREAM,
                response -> {
                  awaitWrite(response.setChunked(true).write("retry: 1000\n\n"));
                  ChangePage page = new ChangePage(List.of(), query.after, true);
                  page = awaitChanges(query, page, HEARTBEAT_INTERVAL, response);
                  while (!response.closed() && exchange.isStillAuthenticated()) {
                    awaitWrite(response.write(toServerSentEvents(page)));
                    page = awaitChanges(query, page, HEARTBEAT_INTERVAL, response);
                  }
                  awaitWrite(response.end());
                }));
  }

  /**
   * Only the last message has the cursor, so a client that disconnects earlier gets the page again.
   */
  private static String toServerSentEvents(ChangePage page) {
    List<String> data =
        page.items().stream()
            .map(change -> "data: " + Json.type(WorkspaceChange.class).toJson(change) + "\n")
            .toList();
    return String.join("\n", data) + "id: " + page.cursor() + "\n\n";
  }

  /** Responds from a virtual thread, so that waiting consumers take no capacity from buyers. */
  private void respondAsync(Exchange exchange, String contentType, ResponseTask task) {
    if (!waiting.tryAcquire()) {
      throw Problems.overloaded(2).toException();
    }
    HttpServerResponse response = exchange.startStream();
    response.putHeader("content-type", contentType).putHeader("x-accel-buffering", "no");
    threads.execute(() -> {
      try {
        task.writeTo(response);
      } catch (InterruptedException | ExecutionException | TimeoutException | RuntimeException e) {
        LOG.debug("Disconnecting a change feed consumer", e);
        var _ = response.reset();
      } finally {
        waiting.release();
      }
    });
  }

  private static void awaitWrite(Future<Void> write)
      throws InterruptedException, ExecutionException, TimeoutException {
    write.toCompletionStage().toCompletableFuture().get(WRITE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
