package io.seatkeeper.server.sales.seatsio;

import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.outcome.Change.ObjectChanged;
import io.seatkeeper.core.outcome.Change.Reason;
import io.seatkeeper.replication.AuditReader.About;
import io.seatkeeper.replication.AuditReader.AuditPage;
import io.seatkeeper.replication.AuditReader.AuditQuery;
import io.seatkeeper.replication.AuditReader.AuditRecord;
import io.seatkeeper.replication.AuditReader.Direction;
import io.seatkeeper.server.charts.drawing.SeatLabelRowSplitter;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.sales.seatsio.SeatsioObjectState.Holder;
import io.seatkeeper.server.state.auditlog.EventAuditLog;
import io.seatkeeper.server.state.events.EventMetadata;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The status change log of the Seats.io API, read from an event's audit log. */
record SeatsioStatusLog(SeatsioEvents events, EventAuditLog auditLog, SeatsioHomes homes) {
  /** Sorting by label or status reads the whole log. */
  private static final int MAX_SORTED = 200_000;

  private record Entry(long index, long wallMillis, ObjectChanged change, VenueObject drawn) {
    long id() {
      return change.eventVersion();
    }

    /** An area's own status is always free. */
    String status() {
      return switch (change.reason()) {
        case HELD -> SeatsioObjectMapper.HELD;
        case BOOKED -> "booked";
        case RELEASED, EXPIRED -> "free";
        case STATUS_CHANGED, UPDATED -> change.status();
      };
    }

    /** Whether this only frees a seat for the booking that follows in the same command. */
    boolean isReleaseBefore(Entry next) {
      return change.reason() == Reason.RELEASED
          && next.change.reason() == Reason.BOOKED
          && drawn.kind() != ObjectKind.AREA
          && !change.previousStatus().equals("booked")
          && index == next.index
          && change.object() == next.change.object()
          && id() + 1 == next.id();
    }
  }

  List<Route> routes() {
    return List.of(
        homes.route(
            HttpMethod.GET,
            "events/{event}/status-changes",
            exchange -> readPage(exchange, events.findFresh(exchange), new About.Everything())),
        homes.route(
            HttpMethod.GET,
            "events/{event}/objects/{label}/status-changes",
            exchange -> {
              EventMetadata event = events.findFresh(exchange);
              return readPage(
                  exchange, event, new About.OneObject(event.objectIndex(exchange.param("label"))));
            }));
  }

  private ApiResponse readPage(Exchange exchange, EventMetadata event, About subject) {
    String filter = SeatsioRequest.queryValue(exchange, "filter").toLowerCase(Locale.ROOT);
    Comparator<Entry> order =
        parseSort(SeatsioRequest.queryValue(exchange, "sort").toLowerCase(Locale.ROOT));
    SeatsioObjectMapper mapper = events.objectMapper(exchange, event, null);
    Function<Entry, JsonObject> renderer = entry -> toJson(event, mapper, entry);
    if (order != null) {
      List<Entry> entries =
          readEntries(event, subject, filter, Direction.NEWEST_FIRST, 0, MAX_SORTED + 1);
      if (entries.size() > MAX_SORTED) {
        throw SeatsioRequest.rejection(
            "More than "
                + MAX_SORTED
                + " status changes cannot be sorted. Add a filter, or omit sort.");
      }
      return SeatsioPagination.pageByPosition(
          exchange, entries.stream().sorted(order).toList(), Entry::id, renderer);
    }
    SeatsioPagination.Cursor cursor = SeatsioPagination.Cursor.of(exchange);
    boolean backwards = cursor.before() >= 0;
    List<Entry> matches =
        cursor.after() == 0
            ? List.of()
            : readEntries(
                event,
                subject,
                filter,
                backwards ? Direction.OLDEST_FIRST : Direction.NEWEST_FIRST,
                Math.max(0, backwards ? cursor.before() : cursor.after()),
                cursor.limit() + 1);
    boolean more = matches.size() > cursor.limit();
    List<Entry> items = matches.subList(0, Math.min(matches.size(), cursor.limit()));
    return backwards
        ? SeatsioPagination.pageResponse(items.reversed(), more, true, Entry::id, renderer)
        : SeatsioPagination.pageResponse(items, cursor.after() > 0, more, Entry::id, renderer);
  }

  /** Null for the log's own order, the newest first. */
  private static @Nullable Comparator<Entry> parseSort(String sort) {
    String[] parts = sort.split(":", 2);
    String direction =
        parts.length == 2
            ? parts[1]
            : parts[0].equals("objectlabel") || parts[0].equals("status") ? "asc" : "desc";
    Comparator<Entry> comparator =
        switch (List.of("asc", "desc").contains(direction) ? parts[0] : "?") {
          case "", "date" -> Comparator.comparingLong(Entry::id);
          case "objectlabel" -> Comparator.comparing(entry -> entry.drawn.label());
          case "status" -> Comparator.comparing(Entry::status);
          default ->
              throw SeatsioRequest.rejection(
                  "sort must be date, objectLabel or status, with :asc or :desc.");
        };
    if (direction.equals("asc")) {
      return comparator;
    }
    return parts[0].isEmpty() || parts[0].equals("date") ? null : comparator.reversed();
  }

  /** Reads one entry more than wanted, because an entry may be merged with its neighbour. */
  private List<Entry> readEntries(
      EventMetadata event,
      About subject,
      String filter,
      Direction direction,
      long from,
      int limit) {
    List<Entry> entries = new ArrayList<>();
    AuditQuery query =
        new AuditQuery(
            event.number(),
            direction,
            from,
            0,
            subject,
            Math.clamp(limit + 2L, 500, AuditQuery.MAX_LIMIT));
    while (entries.size() <= limit) {
      AuditPage page = auditLog.read(query);
      for (AuditRecord record : page.records()) {
        if (record.change() instanceof ObjectChanged change && change.reason() != Reason.UPDATED) {
          Entry entry =
              new Entry(
                  record.index(),
                  record.wallMillis(),
                  change,
                  event.venue().object(change.object()));
          if (entry.drawn.label().toLowerCase(Locale.ROOT).contains(filter)) {
            addOrMerge(entries, entry);
          }
        }
      }
      if (page.next() == 0) {
        break;
      }
      query = query.nextPage(page);
    }
    return entries.subList(0, Math.min(entries.size(), limit));
  }

  private static void addOrMerge(List<Entry> entries, Entry entry) {
    if (!entries.isEmpty() && entries.getLast().isReleaseBefore(entry)) {
      entries.removeLast();
    }
    if (entries.isEmpty() || !entry.isReleaseBefore(entries.getLast())) {
      entries.add(entry);
    }
  }

  /**
   * The audit log has no extra data: an entry shows the object's while it is still in that state.
   */
  private static JsonObject toJson(EventMetadata event, SeatsioObjectMapper mapper, Entry entry) {
    ObjectChanged change = entry.change;
    SeatsioObjectState now = SeatsioObjectState.of(event, change.object());
    boolean current =
        entry.drawn.kind() != ObjectKind.AREA
            && now.stateKey(event.venue())
                .equals(
                    SeatsioObjectNote.stateKey(change.status(), change.token(), change.order()));
    SeatsioObjectNote note = current ? now.note(event.venue()) : SeatsioObjectNote.NONE;
    JsonObject document =
        JsonObject.of(
                "id",
                entry.id(),
                "eventId",
                event.number(),
                "status",
                entry.status(),
                "quantity",
                change.quantity(),
                "objectLabel",
                entry.drawn.label())
            .put("displayedLabel", SeatLabelRowSplitter.displayedLabel(entry.drawn))
            .put("date", Instant.ofEpochMilli(entry.wallMillis).toString())
            .put("origin", JsonObject.of("type", origin(change)))
            .put("isPresentOnChart", !entry.drawn.isRemoved());
    SeatsioRequest.putIfPresent(
        document, "notPresentOnChartReason", entry.drawn.isRemoved() ? "RENAMED_OR_DELETED" : null);
    boolean booked =
        change.reason() == Reason.BOOKED
            && !SeatsioCommandMapper.isGeneratedReference(change.order());
    SeatsioRequest.putIfPresent(document, "orderId", booked ? change.order() : note.orderId());
    SeatsioRequest.putIfPresent(document, "extraData", note.extraData());
    if (change.token() != 0) {
      document.put(
          "holdToken",
          mapper.holdTokenText(
              now.holders().stream()
                  .filter(holder -> holder.token() == change.token())
                  .findFirst()
                  .orElseGet(() -> new Holder(change.token(), "", 1)),
              note));
    }
    return document;
  }

  private static String origin(ObjectChanged change) {
    return switch (change.reason()) {
      case EXPIRED -> "HOLD_EXPIRED";
      case HELD -> change.by().isEmpty() ? "HELD_BY_USER" : "API_CALL";
      case RELEASED ->
          change.by().isEmpty() && change.token() != 0 ? "HOLD_RELEASED_BY_USER" : "API_CALL";
      case BOOKED, STATUS_CHANGED, UPDATED -> "API_CALL";
    };
  }
}
