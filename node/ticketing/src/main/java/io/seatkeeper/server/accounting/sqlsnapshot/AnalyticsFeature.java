package io.seatkeeper.server.accounting.sqlsnapshot;

import static io.seatkeeper.server.requests.CellRouting.Fixed.LOCAL;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;

import io.seatkeeper.server.api.feature.ApiContext;
import io.seatkeeper.server.api.feature.ApiFeature;
import io.seatkeeper.server.events.details.EventDetailsFeature;
import io.seatkeeper.server.files.tables.RowBatches;
import io.seatkeeper.server.files.tables.TableDownload;
import io.seatkeeper.server.payment.routes.PaymentsFeature;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.Content;
import io.seatkeeper.server.scheduling.BackgroundBudget;
import io.seatkeeper.server.scheduling.BackgroundBudget.SlicedWork;
import io.seatkeeper.server.state.placement.CellExport;
import io.seatkeeper.server.state.readmodel.Sql;
import io.seatkeeper.server.tickets.wiring.TicketsFeature;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** The download of a workspace's SQL snapshot. */
public final class AnalyticsFeature extends ApiFeature {
  private static final int RETRY_SECONDS = 10;

  /** The previous download deletes its file after it has ended. */
  private static final int WAIT_SECONDS = 3;

  /** The download can keep its connection alive for 160 s. */
  private static final Duration MAX_PAUSE = Duration.ofMinutes(1);

  private final ApiContext context;
  private final CellExport<SnapshotRow> export;
  private final SqlSnapshot snapshot;
  private final BackgroundBudget.Share budget;
  private final Semaphore downloads = new Semaphore(1);

  public AnalyticsFeature(
      ApiContext context,
      EventDetailsFeature details,
      TicketsFeature tickets,
      PaymentsFeature payments) {
    this.context = context;
    this.snapshot =
        new SqlSnapshot(
            context.shards(),
            context.archive(),
            context.time(),
            details.store(),
            payments.tills(),
            tickets.scans());
    this.export =
        exportsOf(context)
            .define("snapshot", SnapshotRow.FORMAT, (workspace, _) -> snapshot.read(workspace));
    this.budget = context.background().newShare("snapshot");
    addRoutes(
        Route.read("/v1/sales.sqlite", WORKSPACE, SECRET)
            .routedTo(LOCAL)
            .returning(200, Content.binary("application/vnd.sqlite3"))
            .handleOnLoop(this::download));
  }

  private void download(Exchange exchange) {
    String workspace = exchange.credential().workspace();
    exchange.offload(
        () -> {
          if (!downloads.tryAcquire(WAIT_SECONDS, TimeUnit.SECONDS)) {
            throw Problems.overloaded(RETRY_SECONDS).toException();
          }
          // Other cells' orders must not reach this cell's disks.
          boolean divided = context.cells().hasEventsElsewhere();
          return SqliteDownload.start(
                  context.readModel().temporaryFolder(),
                  divided,
                  sql -> writeSnapshot(workspace, sql),
                  downloads::release)
              .requireNoFailure();
        },
        file -> TableDownload.send(exchange, "sales", file, file::cancel));
  }

  private void writeSnapshot(String workspace, Sql sql) throws SQLException, InterruptedException {
    try (SlicedWork work = budget.beginSliced(MAX_PAUSE, () -> false);
        RowBatches<SnapshotRow> rows = export.open(workspace, "")) {
      sql.setCheckpoint(work::checkpoint);
      snapshot.write(workspace, rows, sql);
    }
  }
}
