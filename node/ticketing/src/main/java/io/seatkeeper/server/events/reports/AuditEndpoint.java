package io.seatkeeper.server.events.reports;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.EVENT;

import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.outcome.Change.EventChanged;
import io.seatkeeper.core.outcome.Change.ObjectChanged;
import io.seatkeeper.core.outcome.Change.OrderChanged;
import io.seatkeeper.replication.AuditReader.About;
import io.seatkeeper.replication.AuditReader.About.OneObject;
import io.seatkeeper.replication.AuditReader.About.OneOrder;
import io.seatkeeper.replication.AuditReader.AuditPage;
import io.seatkeeper.replication.AuditReader.AuditQuery;
import io.seatkeeper.replication.AuditReader.AuditRecord;
import io.seatkeeper.replication.AuditReader.Direction;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.api.bodies.ApiTimes;
import io.seatkeeper.server.auth.OrderKeys;
import io.seatkeeper.server.events.reports.EventResponses.Audit;
import io.seatkeeper.server.events.reports.EventResponses.AuditItem;
import io.seatkeeper.server.files.tables.CsvTable;
import io.seatkeeper.server.files.tables.TableDownload;
import io.seatkeeper.server.files.tables.TableExport;
import io.seatkeeper.server.files.tables.XlsxTable;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.Content;
import io.seatkeeper.server.sales.seats.SeatDetailsEndpoints;
import io.seatkeeper.server.state.auditlog.EventAuditLog;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Semaphore;
import java.util.function.Function;

/** Serves an event's audit log, the paginated history of all its changes. */
public final class AuditEndpoint {
  private static final int DEFAULT_PAGE_SIZE = 100;
  private static final int MAX_PAGE_SIZE = 1000;
  private static final int MAX_DOWNLOADS = 4;

  private final EventDirectory events;
  private final EventAuditLog auditLog;
  private final Semaphore downloads = new Semaphore(MAX_DOWNLOADS);

  public AuditEndpoint(EventDirectory events, ShardRouter shards) {
    this.events = events;
    this.auditLog = new EventAuditLog(shards);
  }

  public List<Route> routes() {
    return List.of(
        Route.read("/v1/events/{event}/audit", EVENT, SECRET)
            .allowing(READER, BOX_OFFICE)
            .integerQuery("after", "limit")
            .query("object", "order", "direction")
            .returning(200, Audit.class)
            .handle(this::readPage),
        Route.read("/v1/events/{event}/audit.csv", EVENT, SECRET)
            .allowing(READER, BOX_OFFICE)
            .query("object", "order", "direction")
            .returning(200, Content.CSV)
            .handleOnLoop(exchange -> downloadTable(exchange, _ -> new CsvTable())),
        Route.read("/v1/events/{event}/audit.xlsx", EVENT, SECRET)
            .allowing(READER, BOX_OFFICE)
            .query("object", "order", "direction")
            .returning(200, Content.XLSX)
            .handleOnLoop(
                exchange -> downloadTable(exchange, zone -> new XlsxTable("History", zone))));
  }

  /**
   * Sends the audit log, or part of it, as a table.
   *
   * @param format creates an empty table for a time zone
   */
  private void downloadTable(Exchange exchange, Function<ZoneId, TableExport> format) {
    exchange.offload(
        () -> {
          EventMetadata metadata =
              events.findIncludingDeleted(WorkspaceScope.of(exchange), exchange.param("event"));
          AuditQuery query =
              new AuditQuery(
                  metadata.number(),
                  parseDirection(exchange),
                  0,
                  0,
                  parseFilter(metadata, exchange),
                  MAX_PAGE_SIZE);
          TableExport export = format.apply(timeZone(metadata));
          if (!downloads.tryAcquire()) {
            throw Problems.overloaded(2).toException();
          }
          return new AuditLogRows(auditLog, query, entry -> toAuditItem(metadata, entry), export);
        },
        rows ->
            TableDownload.send(
                exchange, "history-" + exchange.param("event"), rows, downloads::release));
  }

  private static ZoneId timeZone(EventMetadata metadata) {
    return ZoneId.of(
        metadata.readOr(ApiTimes.UTC, (_, event) -> ApiTimes.timeZoneOf(event.sale().schedule())));
  }

  private ApiResponse readPage(Exchange exchange) {
    EventMetadata metadata =
        events.findIncludingDeleted(WorkspaceScope.of(exchange), exchange.param("event"));
    int limit = (int) exchange.query("limit", 1, MAX_PAGE_SIZE, DEFAULT_PAGE_SIZE);
    long after = exchange.query(Route.AFTER, 0, Long.MAX_VALUE, 0);
    AuditQuery query =
        new AuditQuery(
            metadata.number(),
            parseDirection(exchange),
            after,
            0,
            parseFilter(metadata, exchange),
            limit);
    AuditPage page = auditLog.read(query);
    List<AuditItem> items =
        page.records().stream().map(entry -> toAuditItem(metadata, entry)).toList();
    Long next = page.next() == 0 ? null : page.next();
    return ApiResponse.json(200, new Audit(items, next));
  }

  private static About parseFilter(EventMetadata metadata, Exchange exchange) {
    String label = exchange.query("object");
    String order = exchange.query("order");
    if (label != null && order != null) {
      throw Problems.invalidQuery("order", "Filter by object or by order, not both.");
    }
    if (label != null) {
      return new OneObject(metadata.objectIndex(label));
    }
    return order == null
        ? new About.Everything()
        : new OneOrder(resolveOrderReference(metadata, order));
  }

  /** Normalises the reference of an order that was opened here. Other references stay as typed. */
  private static String resolveOrderReference(EventMetadata metadata, String input) {
    String reference = OrderKeys.normaliseReference(input);
    boolean known = metadata.shard().read(view -> view.order(metadata.number(), reference) != null);
    return known ? reference : input;
  }

  private static Direction parseDirection(Exchange exchange) {
    String direction = exchange.query("direction");
    return switch (direction == null ? "oldest" : direction) {
      case "oldest" -> Direction.OLDEST_FIRST;
      case "newest" -> Direction.NEWEST_FIRST;
      default ->
          throw Problems.invalidQuery(
              "direction", "The parameter direction must be oldest or newest.");
    };
  }

  private static AuditItem toAuditItem(EventMetadata metadata, AuditRecord entry) {
    String at = Instant.ofEpochMilli(entry.wallMillis()).toString();
    String key = SeatDetailsEndpoints.emptyToNull(entry.change().by());
    return switch (entry.change()) {
      case ObjectChanged change -> {
        VenueObject venueObject = metadata.venueContaining(change.object()).object(change.object());
        boolean area = venueObject.kind() == ObjectKind.AREA;
        yield new AuditItem(
            change.eventVersion(),
            entry.index(),
            entry.logMillis(),
            at,
            change.reason().name().toLowerCase(Locale.ROOT),
            venueObject.label(),
            area ? null : change.previousStatus(),
            area ? null : change.status(),
            change.forSale(),
            change.blocked(),
            change.quantity(),
            area ? change.areaHeld() : null,
            area ? change.areaBooked() : null,
            SeatDetailsEndpoints.tokenText(change.token()),
            SeatDetailsEndpoints.emptyToNull(change.order()),
            null,
            key,
            null);
      }
      case EventChanged change ->
          new AuditItem(
              change.eventVersion(),
              entry.index(),
              entry.logMillis(),
              at,
              "event-" + change.fact().name().toLowerCase(Locale.ROOT),
              null,
              null,
              null,
              null,
              null,
              null,
              null,
              null,
              null,
              null,
              change.detail(),
              key,
              null);
      case OrderChanged change ->
          new AuditItem(
              change.eventVersion(),
              entry.index(),
              entry.logMillis(),
              at,
              "order-" + change.state().name().toLowerCase(Locale.ROOT),
              null,
              null,
              null,
              null,
              null,
              null,
              null,
              null,
              null,
              change.order(),
              change.action() == TicketAction.NONE
                  ? null
                  : change.action().name().toLowerCase(Locale.ROOT),
              key,
              change.total());
    };
  }
}
