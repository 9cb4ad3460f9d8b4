package io.seatkeeper.server.requests;

import io.seatkeeper.server.cellcalls.CellResponses;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.route.RouteScope;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/** The cell that serves a route, in a cluster with several (ADR 0070). */
public sealed interface CellRouting {
  /** A rule that is the same for all requests. */
  enum Fixed implements CellRouting {
    /** The cell that receives the request. */
    LOCAL,

    /** The primary cell, which owns the global data. */
    PRIMARY,

    /** The same, or the local cell while it is isolated. */
    PRIMARY_IF_REACHABLE,

    /**
     * The primary cell while no other has events. After that the route is rejected, because it
     * would see only a part.
     */
    UNDIVIDED
  }

  /**
   * The home of the events that a request names.
   *
   * @param events their keys; must not block
   */
  record Home(Function<Exchange, List<String>> events) implements CellRouting {}

  /** A rule that depends on the request; choosing it must not block. */
  record Conditional(Function<Exchange, CellRouting> rule) implements CellRouting {}

  /** A cell that is chosen for each request. */
  @FunctionalInterface
  non-sealed interface Chosen extends CellRouting {
    /** Returns the cell's number; may block. */
    int choose(Exchange exchange) throws InterruptedException;
  }

  /** Every cell, with one response built from theirs. The request must be safe to repeat. */
  record Merged(BiFunction<Exchange, CellResponses, ApiResponse> merge) implements CellRouting {}

  /** The default for a scope. A route must declare that it works across cells. */
  static CellRouting of(RouteScope scope) {
    return switch (scope) {
      case ORDER, EVENT -> homeOf(exchange -> List.of(exchange.param("event")));
      case WORKSPACE, CLUSTER -> Fixed.UNDIVIDED;
      case NODE -> Fixed.LOCAL;
    };
  }

  static CellRouting homeOf(Function<Exchange, List<String>> events) {
    return new Home(events);
  }

  /** The home of the event in the query, if it names one. */
  static CellRouting homeOfQueryOr(CellRouting fallback) {
    return new Conditional(exchange ->
        Optional.ofNullable(exchange.query("event"))
            .map(event -> homeOf(_ -> List.of(event)))
            .orElse(fallback));
  }

  /** Every cell, each of which must respond with a record. */
  static <T extends Record> CellRouting merging(Class<T> type, Function<List<T>, T> merge) {
    return new Merged((_, responses) -> ApiResponse.json(200, merge.apply(responses.parse(type))));
  }

  /** Every cell, each of which must respond with 204. */
  static CellRouting broadcast() {
    return new Merged((_, responses) -> {
      var _ = responses.requireAll();
      return ApiResponse.empty(204);
    });
  }

  /** The same for something that only some cells have. The others respond with this code. */
  static CellRouting broadcast(ProblemCode unknownCode) {
    return new Merged((_, responses) -> {
      var _ = responses.ignoring(unknownCode).requireAll();
      return ApiResponse.empty(204);
    });
  }

  /**
   * The cell that receives the request, for an endpoint that calls the others. It is repeated if a
   * group moves.
   */
  static CellRouting anyCell() {
    return new Conditional(_ -> Fixed.LOCAL);
  }
}
