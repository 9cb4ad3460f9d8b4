package io.seatkeeper.server.cells.routing;

import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.cellcalls.CellMoves;
import io.seatkeeper.server.cellcalls.CellResponses;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.cells.GlobalDataReplicator;
import io.seatkeeper.server.gateway.CellProxy;
import io.seatkeeper.server.pages.PageHandler;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.CellRouting;
import io.seatkeeper.server.requests.CellRouting.Fixed;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.ResponseWriter;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.state.placement.EventHomes;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** Serves each request in the cells that its route's {@link CellRouting} selects. */
public record CellRouter(
    Cells cells,
    EventHomes homes,
    GlobalDataReplicator replicator,
    CellLinks port,
    TimeSource time) {
  /** Counts the cells that a request has passed through, following a group that has moved. */
  private static final String HOPS_HEADER = "seatkeeper-cell-hops";

  private static final int MAX_HOPS = 4;

  /**
   * Carries a key that the first cell has generated, because it may have executed a part of the
   * request.
   */
  private static final String KEY_HEADER = "seatkeeper-cell-key";

  public Route wrapRoute(Route route) {
    if (cells.isStandalone() || route.cells() == Fixed.LOCAL) {
      return route;
    }
    return route.withEndpoint(exchange -> {
      if (port.hasReceived(exchange.request())) {
        requireTarget(exchange);
        Optional.ofNullable(exchange.header(KEY_HEADER))
            .filter(key -> !key.isEmpty())
            .ifPresent(exchange::setIdempotencyKey);
        if (exchange.header(CellResponses.PART_HEADER) == null) {
          retryDuringMoves(exchange, route);
          serveForwarded(exchange, route, route.cells());
        } else {
          new MergedRequests(cells, port, time).servePart(exchange, route);
        }
      } else if (cells.directory().isDivided()) {
        exchange.request().headers().remove(HOPS_HEADER).remove(CellResponses.PART_HEADER);
        retryDuringMoves(exchange, route);
        dispatch(exchange, route, route.cells());
      } else {
        route.endpoint().handle(exchange);
      }
    });
  }

  /** Does what the error asks of the client, so that a move is only a delay. */
  private void retryDuringMoves(Exchange exchange, Route route) {
    // Set at the first failure, because a payment may have waited for its provider before.
    AtomicReference<Long> deadline = new AtomicReference<>();
    Runnable retry =
        () -> {
          try {
            dispatch(exchange, route, route.cells());
          } catch (RuntimeException e) {
            exchange.reject(e);
          }
        };
    exchange.retryOn(problem -> {
      deadline.compareAndSet(null, time.nanos() + CellMoves.TIMEOUT.toNanos());
      boolean retries =
          CellMoves.isCausedByMove(problem)
              && time.nanos() - Objects.requireNonNull(deadline.get()) < 0;
      if (retries) {
        exchange
            .loop()
            .post(() -> exchange.loop().schedule(CellMoves.RETRY_INTERVAL.toMillis(), retry));
      }
      return retries;
    });
  }

  private void serveForwarded(Exchange exchange, Route route, CellRouting routing) {
    switch (routing) {
      case CellRouting.Conditional conditional ->
          serveForwarded(exchange, route, conditional.rule().apply(exchange));
      case CellRouting.Home _ -> dispatch(exchange, route, routing);
      case Fixed _, CellRouting.Chosen _, CellRouting.Merged _ -> serveHere(exchange, route);
    }
  }

  private void requireTarget(Exchange exchange) {
    if (!cells.registry().clusterId().toString().equals(exchange.header(CellProxy.TARGET_HEADER))) {
      throw Problem.of(
              ProblemCode.UNAVAILABLE,
              "This port serves only requests that were routed to its cell. Nothing was executed.")
          .toException();
    }
  }

  private void dispatch(Exchange exchange, Route route, CellRouting routing) {
    Consumer<Integer> serve = cell -> serveIn(cell, exchange, route);
    switch (routing) {
      case Fixed.LOCAL -> serveHere(exchange, route);
      case Fixed.PRIMARY, Fixed.UNDIVIDED -> serve.accept(Cell.PRIMARY);
      case Fixed.PRIMARY_IF_REACHABLE ->
          serve.accept(
              cells.registry().channels().isReachable(cells.directory().primary())
                  ? Cell.PRIMARY
                  : cells.directory().self());
      case CellRouting.Chosen chosen -> exchange.offload(() -> chosen.choose(exchange), serve);
      case CellRouting.Conditional conditional ->
          dispatch(exchange, route, conditional.rule().apply(exchange));
      case CellRouting.Merged merged ->
          new MergedRequests(cells, port, time)
              .serveInAll(exchange, route, merged, received(exchange, route));
      case CellRouting.Home home -> {
        List<String> events = routingEvents(exchange, home);
        events.forEach(homes::requireNotPaused);
        Integer cachedHome = events.size() == 1 ? homes.findCached(events.getFirst()) : null;
        boolean forwarded = port.hasReceived(exchange.request());
        if (cachedHome == null || (forwarded && cachedHome != cells.directory().self())) {
          exchange.offload(
              () -> forwarded ? homes.findForForwarded(events) : homes.findCommon(events), serve);
        } else {
          serve.accept(cachedHome);
        }
      }
    }
  }

  /**
   * A public key's request follows its first event: an error about another could reveal a draft.
   */
  private static List<String> routingEvents(Exchange exchange, CellRouting.Home home) {
    List<String> events = home.events().apply(exchange);
    Credential caller = exchange.credentialOrNull();
    return events.size() < 2 || (caller != null && caller.secret()) ? events : events.subList(0, 1);
  }

  private void serveIn(int number, Exchange exchange, Route route) {
    if (number == cells.directory().self()) {
      serveHere(exchange, route);
      return;
    }
    Cell cell = cells.numbered(number);
    countHop(exchange.request(), cell);
    port.proxyTo(cell).forward(cell, received(exchange, route), exchange.handOverToProxy());
  }

  private void countHop(HttpServerRequest request, Cell next) {
    if (port.hasReceived(request)
        && request.headers().add(HOPS_HEADER, next.name()).getAll(HOPS_HEADER).size() > MAX_HOPS) {
      throw Cells.unavailable(next).toException();
    }
  }

  private void serveHere(Exchange exchange, Route route) {
    if (!(route.cells() instanceof Fixed)
        || !cells.directory().isPrimary()
        || (route.cells() != Fixed.UNDIVIDED && route.method().equals(HttpMethod.GET))) {
      route.endpoint().handle(exchange);
      return;
    }
    exchange.offload(
        () -> {
          if (route.cells() == Fixed.UNDIVIDED) {
            homes.requireUndivided(route.name());
          }
          return replicator.digests();
        },
        before -> {
          exchange.interceptResponse(response ->
              exchange.offloadUnlimited(
                  () -> {
                    replicator.awaitPropagationSince(before);
                    return response;
                  },
                  exchange::respond));
          route.endpoint().handle(exchange);
        });
  }

  private static CellProxy.Received received(Exchange exchange, Route route) {
    exchange
        .request()
        .headers()
        .set("x-request-id", exchange.requestId())
        .set(
            KEY_HEADER,
            exchange.header("idempotency-key") == null ? exchange.idempotencyKey() : "");
    Buffer body = route.maxBodyBytes() == 0 ? null : exchange.body().toBuffer();
    return new CellProxy.Received(
        exchange.request(), body, route.body().compressed() && !exchange.body().isEmpty());
  }

  /** Sends requests for an event's pages to its home. */
  public Handler<HttpServerRequest> wrapPages(
      Handler<HttpServerRequest> pages, ResponseWriter writer) {
    return request -> {
      String event = cells.directory().isDivided() ? PageHandler.eventOf(request) : null;
      if (event == null) {
        pages.handle(request);
        return;
      }
      Future.fromCompletionStage(homes.findAsync(event), Vertx.currentContext())
          .map(number -> {
            if (number == cells.directory().self()) {
              pages.handle(request);
            } else {
              Cell cell = cells.numbered(number);
              countHop(request, cell);
              port.proxyTo(cell)
                  .forward(cell, new CellProxy.Received(request, null, false), _ -> {});
            }
            return number;
          })
          .onFailure(failure -> writer.reject(request, Problems.of(failure)));
    };
  }
}
