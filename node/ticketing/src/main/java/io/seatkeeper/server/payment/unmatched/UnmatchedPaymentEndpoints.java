package io.seatkeeper.server.payment.unmatched;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;

import io.seatkeeper.server.api.bodies.Currencies;
import io.seatkeeper.server.payment.unmatched.UnmatchedPaymentBodies.StoredUnmatchedPayment;
import io.seatkeeper.server.payment.unmatched.UnmatchedPaymentBodies.UnmatchedPayment;
import io.seatkeeper.server.payment.unmatched.UnmatchedPaymentBodies.UnmatchedPayments;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.CellRouting;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.state.documents.DocumentStore.Versioned;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Lists unmatched payments, and lets staff dismiss those that they have dealt with. */
public record UnmatchedPaymentEndpoints(UnmatchedPaymentStore store, EventDirectory events) {
  public List<Route> routes() {
    return List.of(
        Route.read("/v1/unmatched-payments", WORKSPACE, SECRET)
            .routedTo(
                CellRouting.merging(
                    UnmatchedPayments.class,
                    lists -> oldestFirst(lists.stream().flatMap(list -> list.items().stream()))))
            .allowing(READER, BOX_OFFICE)
            .returning(200, UnmatchedPayments.class)
            .handle(this::list),
        Route.delete("/v1/unmatched-payments/{payment}", WORKSPACE, SECRET)
            .routedTo(CellRouting.broadcast(ProblemCode.PAYMENT_UNKNOWN))
            .allowing(BOX_OFFICE)
            .replaying(Route.Replay.BY_ENDPOINT)
            .returning(204)
            .handle(this::dismiss));
  }

  private ApiResponse list(Exchange exchange) {
    return ApiResponse.json(
        200,
        oldestFirst(
            store.listOpen(exchange.credential().workspace()).stream()
                .filter(document -> !hasOrderAgain(WorkspaceScope.of(exchange), document.record()))
                .map(UnmatchedPaymentEndpoints::toBody)));
  }

  /** After a restore, a lost order comes back when its later sale is applied. */
  private boolean hasOrderAgain(WorkspaceScope scope, StoredUnmatchedPayment payment) {
    EventMetadata event = payment.purged() ? null : events.findOrNull(scope, payment.event());
    return event != null
        && event.shard().read(view -> view.order(event.number(), payment.order()) != null);
  }

  /** Every cell stores a payment whose event none of them knows. */
  private static UnmatchedPayments oldestFirst(Stream<UnmatchedPayment> payments) {
    Set<String> seen = new HashSet<>();
    return new UnmatchedPayments(
        payments
            .sorted(Comparator.comparing(payment -> Instant.parse(payment.reportedAt())))
            .filter(payment -> seen.add(payment.payment()))
            .toList());
  }

  private static UnmatchedPayment toBody(Versioned<StoredUnmatchedPayment> document) {
    StoredUnmatchedPayment payment = document.record();
    String currency = payment.currency();
    return new UnmatchedPayment(
        payment.payment(),
        payment.event(),
        payment.order(),
        payment.purged(),
        payment.amount(),
        currency,
        currency == null ? null : Integer.valueOf(Currencies.decimals(currency)),
        Instant.ofEpochMilli(document.storedWallMillis()).toString());
  }

  private ApiResponse dismiss(Exchange exchange) throws InterruptedException {
    store.dismiss(exchange.credential().workspace(), exchange.param("payment"));
    return ApiResponse.empty(204);
  }
}
