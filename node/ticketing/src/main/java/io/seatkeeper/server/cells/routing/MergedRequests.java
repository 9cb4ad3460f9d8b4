package io.seatkeeper.server.cells.routing;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cellcalls.CellMoves;
import io.seatkeeper.server.cellcalls.CellResponses;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.gateway.CellProxy;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.pipeline.RequestPipeline;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.CellRouting;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.RouteAccess;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Repeats a request in every cell, and merges the responses. */
record MergedRequests(Cells cells, CellLinks port, TimeSource time) {
  /** A part's {@link CellMoves#settledMillis}. */
  private static final String SETTLED_HEADER = "seatkeeper-cell-settled";

  /** Copied to a merged response from the first cell that has succeeded. */
  private static final List<String> MERGED_HEADERS =
      List.of(RequestPipeline.SEATKEEPER_TOKEN.toString(), CommandDispatcher.REPEATED_HEADER);

  void servePart(Exchange exchange, Route route) {
    // An error, such as "not found", needs it too.
    HttpServerResponse response = exchange.request().response();
    response.headersEndHandler(
        _ -> response.putHeader(SETTLED_HEADER, Long.toString(cells.moves().settledMillis())));
    route.endpoint().handle(exchange);
  }

  void serveInAll(
      Exchange exchange, Route route, CellRouting.Merged routing, CellProxy.Received received) {
    long beganNanos = time.nanos();

    List<Future<CellProxy.Part>> parts =
        cells.directory().active().stream()
            .map(cell ->
                cell.number() == cells.directory().self()
                    ? port.proxyTo(cell)
                        .fetchOwn(
                            cell.withCluster(cells.registry().clusterId()), port.number(), received)
                    : port.proxyTo(cell).fetch(cell, received))
            .toList();
    Future.join(parts)
        .onComplete(_ ->
            exchange.offloadUnlimited(
                () -> {
                  // A buyer's write fails in a cell whose group is moving, and must not wait
                  // for other groups.
                  if (route.access() == RouteAccess.SECRET
                      || route.method().equals(HttpMethod.GET)) {
                    requireSettled(parts, beganNanos);
                  }
                  return merge(exchange, routing, parts);
                },
                exchange::respond));
  }

  /** If a cell is unreachable, the merge decides whether the rest is of use. */
  private void requireSettled(List<Future<CellProxy.Part>> parts, long sinceNanos) {
    long elapsedMillis = Duration.ofNanos(time.nanos() - sinceNanos).toMillis();
    if (parts.stream().allMatch(Future::succeeded)
        && parts.stream()
            .flatMap(part -> part.result().headers().getAll(SETTLED_HEADER).stream())
            .anyMatch(value -> Long.parseLong(value) < elapsedMillis)) {
      throw CellMoves.unsettled();
    }
  }

  private static ApiResponse merge(
      Exchange exchange, CellRouting.Merged routing, List<Future<CellProxy.Part>> parts) {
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
        routing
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
}
