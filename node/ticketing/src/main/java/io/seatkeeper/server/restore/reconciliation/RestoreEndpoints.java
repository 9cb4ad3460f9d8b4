package io.seatkeeper.server.restore.reconciliation;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.requests.CellRouting.Fixed.LOCAL;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.CLUSTER;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;
import static io.seatkeeper.server.route.RouteTrait.ALLOWED_IN_QUARANTINE;

import io.seatkeeper.core.codec.OrderCodec;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.api.bodies.Currencies;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.restore.reconciliation.RestoreBodies.PendingEventChange;
import io.seatkeeper.server.restore.reconciliation.RestoreBodies.PendingSale;
import io.seatkeeper.server.restore.reconciliation.RestoreBodies.PendingSalePage;
import io.seatkeeper.server.restore.reconciliation.RestoreBodies.Promotion;
import io.seatkeeper.server.restore.reconciliation.RestoreBodies.ReconciliationRequest;
import io.seatkeeper.server.restore.reconciliation.RestoreBodies.ReconciliationResult;
import io.seatkeeper.server.restore.reconciliation.RestoreBodies.RestoreStatus;
import io.seatkeeper.server.restore.records.LaterSale;
import io.seatkeeper.server.restore.records.LaterSale.LaterOrder;
import io.seatkeeper.server.restore.records.LaterSale.LaterPlace;
import io.seatkeeper.server.restore.records.Restores;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Endpoints that show the latest restore, decide its later sales, and end its quarantine. */
record RestoreEndpoints(
    Shard catalogue,
    Restores restores,
    CommandDispatcher dispatcher,
    PendingSales pending,
    PendingEventChanges eventChanges) {
  private static final Logger LOG = LoggerFactory.getLogger(RestoreEndpoints.class);
  private static final String PATH = "/v1/restore";

  List<Route> routes() {
    return List.of(
        Route.get(PATH, WORKSPACE, SECRET)
            .routedTo(LOCAL)
            .allowing(READER, BOX_OFFICE)
            .returning(200, RestoreStatus.class)
            .handle(this::status),
        Route.get(PATH + "/later-sales", WORKSPACE, SECRET)
            .routedTo(LOCAL)
            .allowing(READER, BOX_OFFICE)
            .query("after")
            .integerQuery("limit")
            .returning(200, PendingSalePage.class)
            .handle(this::listPendingSales),
        Route.post(PATH + "/reconciliations", WORKSPACE, SECRET)
            .routedTo(LOCAL)
            .with(ALLOWED_IN_QUARANTINE)
            .accepting(ReconciliationRequest.class)
            .returning(200, ReconciliationResult.class)
            .handle(this::reconcile),
        Route.post(PATH + "/promotion", CLUSTER, SECRET)
            .routedTo(LOCAL)
            .with(ALLOWED_IN_QUARANTINE)
            .accepting(Promotion.class)
            .returning(200, RestoreStatus.class)
            .handle(this::promote));
  }

  private ApiResponse status(Exchange exchange) {
    String workspace = exchange.credential().workspace();
    Restores.StoredRestore latest = restores.latest();
    RestoreStatus status =
        latest == null
            ? new RestoreStatus(false, 0, null, null)
            : new RestoreStatus(
                latest.restore().quarantined(),
                restores.laterSales().listPending(workspace).count()
                    + eventChanges.list(workspace).size(),
                Instant.ofEpochMilli(latest.restore().restorePointMillis()).toString(),
                Instant.ofEpochMilli(latest.restore().backupEndMillis()).toString());
    return ApiResponse.json(200, status);
  }

  private ApiResponse listPendingSales(Exchange exchange) {
    String after = Objects.requireNonNullElse(exchange.query("after"), "");
    int limit = (int) exchange.query("limit", 1, 1000, 100);
    List<LaterSale> sales =
        restores
            .laterSales()
            .listPending(exchange.credential().workspace())
            .filter(sale -> cursor(sale).compareTo(after) > 0)
            .sorted(Comparator.comparing(RestoreEndpoints::cursor))
            .limit(limit + 1L)
            .toList();
    List<PendingEventChange> changes =
        after.isEmpty() ? eventChanges.list(exchange.credential().workspace()) : List.of();
    PendingSalePage page =
        new PendingSalePage(
            sales.stream().limit(limit).map(RestoreEndpoints::toPendingSale).toList(),
            changes.isEmpty() ? null : changes,
            sales.size() > limit ? cursor(sales.get(limit - 1)) : null);
    return ApiResponse.json(200, page);
  }

  private static String cursor(LaterSale sale) {
    return sale.eventKey() + "," + sale.reference();
  }

  private static PendingSale toPendingSale(LaterSale sale) {
    LaterOrder laterOrder = sale.order();
    OrderView order = laterOrder == null ? null : OrderCodec.decode(laterOrder.bytes());
    return new PendingSale(
        sale.eventKey(),
        sale.reference(),
        sale.change(),
        LaterPlace.labels(sale.places(), place -> place.after() - place.before()),
        LaterPlace.labels(sale.places(), place -> place.before() - place.after()),
        order == null ? null : order.total(),
        order == null ? null : order.currency(),
        order == null ? null : Currencies.decimals(order.currency()));
  }

  private ApiResponse reconcile(Exchange exchange) throws InterruptedException {
    ReconciliationResult result =
        pending.applyOrDiscard(
            exchange.credential().workspace(), exchange.body(ReconciliationRequest.class));
    return ApiResponse.json(200, result);
  }

  private ApiResponse promote(Exchange exchange) throws InterruptedException {
    var _ = exchange.body(Promotion.class);
    Restores.StoredRestore latest = restores.latest();
    if (latest != null && latest.restore().quarantined()) {
      Request promotion =
          Request.unkeyed(latest.restore().asPromoted().storeCommand(latest.workspace()));
      dispatcher.submit(catalogue, promotion);
      LOG.info("The cluster was promoted: it sells and contacts outside services from now on");
    }
    return status(exchange);
  }
}
