package io.seatkeeper.server.api.events;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;

import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.outcome.Change.EventChanged;
import io.seatkeeper.core.outcome.Change.ObjectChanged;
import io.seatkeeper.core.outcome.Change.OrderChanged;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.replication.AuditReader.About;
import io.seatkeeper.replication.AuditReader.About.OneObject;
import io.seatkeeper.replication.AuditReader.About.OneOrder;
import io.seatkeeper.replication.AuditReader.AuditPage;
import io.seatkeeper.replication.AuditReader.AuditQuery;
import io.seatkeeper.replication.AuditReader.AuditRecord;
import io.seatkeeper.replication.AuditReader.Direction;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.api.ask.EventDirectory;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.ask.Scope;
import io.seatkeeper.server.api.ask.Trail;
import io.seatkeeper.server.api.events.EventAnswers.Audit;
import io.seatkeeper.server.api.events.EventAnswers.AuditItem;
import io.seatkeeper.server.api.seats.ObjectEndpoints;
import io.seatkeeper.server.api.table.Csv;
import io.seatkeeper.server.api.table.Spreadsheet;
import io.seatkeeper.server.api.table.Table;
import io.seatkeeper.server.api.table.TableDownload;
import io.seatkeeper.server.api.terms.SaleDocuments;
import io.seatkeeper.server.auth.OrderKeys;
import io.seatkeeper.server.exchange.Access;
import io.seatkeeper.server.exchange.Answer;
import io.seatkeeper.server.exchange.Endpoint;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Semaphore;
import java.util.function.Function;

/** The trail of an event: everything that ever changed in it, page by page. */
public final class AuditEndpoint {
  private static final int PAGE = 100;
  private static final int LARGEST_PAGE = 1000;
  private static final int MOST_DOWNLOADS = 4;

  private final EventDirectory events;
  private final Trail trail;
  private final Semaphore downloads = new Semaphore(MOST_DOWNLOADS);

  public AuditEndpoint(EventDirectory events, ShardRouter shards) {
    this.events = events;
    this.trail = new Trail(shards.ofEvents());
  }

  public List<Route> routes() {
    return List.of(
        Route.read("/v1/events/{event}/audit", Access.SECRET, Endpoint.blocking(this::audit))
            .allowing(READER, BOX_OFFICE)
            .taking("after", "limit", "object", "order", "direction"),
        Route.read(
                "/v1/events/{event}/audit.csv",
                Access.SECRET,
                exchange -> table(exchange, _ -> new Csv()))
            .allowing(READER, BOX_OFFICE)
            .taking("object", "order", "direction"),
        Route.read(
                "/v1/events/{event}/audit.xlsx",
                Access.SECRET,
                exchange -> table(exchange, zone -> new Spreadsheet("History", zone)))
            .allowing(READER, BOX_OFFICE)
            .taking("object", "order", "direction"));
  }

  /**
   * Sends the trail, or a part of it, as a table.
   *
   * @param format makes an empty one that tells times of a zone
   */
  private void table(Exchange exchange, Function<ZoneId, Table> format) {
    exchange.offload(
        () -> {
          KnownEvent event = events.findKept(Scope.of(exchange), exchange.param("event"));
          AuditQuery query =
              new AuditQuery(
                  event.number(), direction(exchange), 0, 0, about(event, exchange), LARGEST_PAGE);
          Table empty = format.apply(timeZone(event));
          if (!downloads.tryAcquire()) {
            throw Problems.overloaded(2).thrown();
          }
          return new HistoryRows(trail, query, entry -> describe(event, entry), empty);
        },
        rows ->
            TableDownload.send(
                exchange, "history-" + exchange.param("event"), rows, downloads::release));
  }

  private static ZoneId timeZone(KnownEvent event) {
    return ZoneId.of(
        event
            .shard()
            .read(
                view -> {
                  EventView seen = view.event(event.number());
                  return seen == null
                      ? SaleDocuments.UTC
                      : SaleDocuments.timeZone(seen.sale().schedule());
                }));
  }

  private Answer audit(Exchange exchange) {
    KnownEvent event = events.findKept(Scope.of(exchange), exchange.param("event"));
    int limit = (int) exchange.query("limit", 1, LARGEST_PAGE, PAGE);
    long after = exchange.query(Route.AFTER, 0, Long.MAX_VALUE, 0);
    AuditQuery query =
        new AuditQuery(
            event.number(), direction(exchange), after, 0, about(event, exchange), limit);
    AuditPage page = trail.read(query);
    List<AuditItem> items = page.records().stream().map(entry -> describe(event, entry)).toList();
    Long next = page.next() == 0 ? null : page.next();
    return Answer.json(200, Json.type(Audit.class), new Audit(items, next));
  }

  private static About about(KnownEvent event, Exchange exchange) {
    String label = exchange.query("object");
    String order = exchange.query("order");
    if (label != null && order != null) {
      throw Problem.of(
              ProblemCode.QUERY_INVALID, "Ask for an object or for an order, not for both at once.")
          .about("order")
          .thrown();
    }
    if (label != null) {
      return new OneObject(event.object(label));
    }
    return order == null ? new About.Everything() : new OneOrder(reference(event, order));
  }

  /** Only orders that were opened here have references of one form; others keep their own. */
  private static String reference(KnownEvent event, String typed) {
    String reference = OrderKeys.reference(typed);
    boolean known = event.shard().read(view -> view.order(event.number(), reference) != null);
    return known ? reference : typed;
  }

  private static Direction direction(Exchange exchange) {
    String direction = exchange.query("direction");
    return switch (direction == null ? "oldest" : direction) {
      case "oldest" -> Direction.OLDEST_FIRST;
      case "newest" -> Direction.NEWEST_FIRST;
      default ->
          throw Problem.of(
                  ProblemCode.QUERY_INVALID, "The parameter direction must be oldest or newest.")
              .about("direction")
              .thrown();
    };
  }

  private static AuditItem describe(KnownEvent event, AuditRecord entry) {
    String at = Instant.ofEpochMilli(entry.wallMillis()).toString();
    String key = ObjectEndpoints.orNull(entry.change().by());
    return switch (entry.change()) {
      case ObjectChanged change -> {
        VenueObject drawn = event.venueWith(change.object()).object(change.object());
        boolean area = drawn.kind() == ObjectKind.AREA;
        yield new AuditItem(
            change.eventVersion(),
            entry.index(),
            entry.logMillis(),
            at,
            change.reason().name().toLowerCase(Locale.ROOT),
            drawn.label(),
            area ? null : change.previousStatus(),
            area ? null : change.status(),
            change.forSale(),
            change.blocked(),
            change.quantity(),
            area ? change.areaHeld() : null,
            area ? change.areaBooked() : null,
            ObjectEndpoints.tokenText(change.token()),
            ObjectEndpoints.orNull(change.order()),
            null,
            key);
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
              key);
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
              null,
              key);
    };
  }
}
