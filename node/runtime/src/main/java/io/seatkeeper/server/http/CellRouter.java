package io.seatkeeper.server.http;

import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.server.api.admin.cells.GlobalDataReplicator;
import io.seatkeeper.server.api.inventory.context.CommandDispatcher;
import io.seatkeeper.server.api.inventory.context.EventHomes;
import io.seatkeeper.server.cell.CellResponses;
import io.seatkeeper.server.cell.Cells;
import io.seatkeeper.server.exchange.ApiResponse;
import io.seatkeeper.server.exchange.CellRouting;
import io.seatkeeper.server.exchange.CellRouting.Fixed;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.RequestPipeline;
import io.seatkeeper.server.exchange.ResponseWriter;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.gateway.CellProxy;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.ticketing.page.PageHandler;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Serves each request in the cells that its route's {@link CellRouting} selects. */
record CellRouter(Cells cells, EventHomes homes, GlobalDataReplicator replicator, CellPort port) {
  /** Copied to a merged response from the first cell that has succeeded. */
  private static final List<String> MERGED_HEADERS =
      List.of(RequestPipeline.SEATKEEPER_TOKEN.toString(), CommandDispatcher.REPEATED_HEADER);

  Route wrapRoute(Route route) {
    if (cells.isStandalone() || route.cells() == Fixed.LOCAL) {
      return route;
    }
    return route.withEndpoint(
        exchange -> {
          if (port.hasReceived(exchange.request())) {
            requireTarget(exchange);
            serveHere(exchange, route);
          } else if (cells.directory().isDivided()) {
            dispatch(exchange, route, route.cells());
          } else {
            route.endpoint().handle(exchange);
          }
        });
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
      case CellRouting.Merged merged -> serveInAll(exchange, route, merged);
      case CellRouting.Home home -> {
        List<String> events = home.events().apply(exchange);
        Integer cached = events.size() == 1 ? homes.findCached(events.getFirst()) : null;
        if (cached == null) {
          exchange.offload(() -> homes.findCommon(events), serve);
        } else {
          serve.accept(cached);
        }
      }
    }
  }

  private void serveIn(int number, Exchange exchange, Route route) {
    if (number == cells.directory().self()) {
      serveHere(exchange, route);
      return;
    }
    Cell cell = cells.numbered(number);
    proxyTo(cell).forward(cell, received(exchange, route), exchange.handOverToProxy());
  }

  private void serveHere(Exchange exchange, Route route) {
    if (!(route.cells() instanceof Fixed) || !cells.directory().isPrimary()) {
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
          exchange.interceptResponse(
              response ->
                  exchange.offloadUnlimited(
                      () -> {
                        replicator.awaitPropagationSince(before);
                        return response;
                      },
                      exchange::respond));
          route.endpoint().handle(exchange);
        });
  }

  private void serveInAll(Exchange exchange, Route route, CellRouting.Merged merged) {
    CellProxy.Received received = received(exchange, route);
    List<Future<CellProxy.Part>> parts =
        cells.directory().active().stream()
            .map(
                cell ->
                    cell.number() == cells.directory().self()
                        ? proxyTo(cell)
                            .fetchOwn(
                                cell.withCluster(cells.registry().clusterId()),
                                port.number(),
                                received)
                        : proxyTo(cell).fetch(cell, received))
            .toList();
    Future.join(parts)
        .onComplete(
            _ ->
                exchange.offloadUnlimited(() -> merge(exchange, merged, parts), exchange::respond));
  }

  private static ApiResponse merge(
      Exchange exchange, CellRouting.Merged merged, List<Future<CellProxy.Part>> parts) {
    List<CellProxy.Part> successes = new ArrayList<>();
    List<Problem> errors = new ArrayList<>();
    for (Future<CellProxy.Part> part : parts) {
      if (part.failed()) {
        errors.add(Problems.of(part.cause()));
      } else if (part.result().status() >= 400) {
        errors.add(Json.lenientType(Problem.class).fromJson(part.result().body().getBytes()));
      } else {
        successes.add(part.result());
      }
    }
    ApiResponse response =
        merged
            .merge()
            .apply(
                exchange,
                new CellResponses(successes.stream().map(CellProxy.Part::body).toList(), errors));
    for (String name : MERGED_HEADERS) {
      String value = successes.getFirst().headers().get(name);
      response = value == null ? response : response.withHeader(name, value);
    }
    return response;
  }

  private static CellProxy.Received received(Exchange exchange, Route route) {
    exchange.request().headers().set("x-request-id", exchange.requestId());
    Buffer body = route.maxBodyBytes() == 0 ? null : exchange.body().toBuffer();
    return new CellProxy.Received(
        exchange.request(), body, route.body().compressed() && !exchange.body().isEmpty());
  }

  /** Sends requests for an event's pages to its home. */
  Handler<HttpServerRequest> wrapPages(Handler<HttpServerRequest> pages, ResponseWriter writer) {
    return request -> {
      String event =
          cells.directory().isDivided() && !port.hasReceived(request)
              ? PageHandler.eventOf(request)
              : null;
      if (event == null) {
        pages.handle(request);
        return;
      }
      Future.fromCompletionStage(homes.findAsync(event), Vertx.currentContext())
          .map(
              number -> {
                if (number == cells.directory().self()) {
                  pages.handle(request);
                } else {
                  Cell cell = cells.numbered(number);
                  proxyTo(cell)
                      .forward(cell, new CellProxy.Received(request, null, false), _ -> {});
                }
                return number;
              })
          .onFailure(failure -> writer.reject(request, Problems.of(failure)));
    };
  }

  private CellProxy proxyTo(Cell cell) {
    CellProxy proxy = port.proxy();
    if (proxy == null) {
      throw Cells.unavailable(cell).toException();
    }
    return proxy;
  }
}
