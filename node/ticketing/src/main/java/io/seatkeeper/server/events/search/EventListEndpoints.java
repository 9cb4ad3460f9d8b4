package io.seatkeeper.server.events.search;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.DOOR;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cellcalls.CellResponses;
import io.seatkeeper.server.cellcalls.MergedPage;
import io.seatkeeper.server.events.editing.EventEndpoints;
import io.seatkeeper.server.events.reports.EventResponses.Event;
import io.seatkeeper.server.events.reports.EventResponses.Events;
import io.seatkeeper.server.events.reports.EventResponses.ReachableEvents;
import io.seatkeeper.server.events.search.EventIndex.Position;
import io.seatkeeper.server.events.search.EventIndex.Search;
import io.seatkeeper.server.events.seatingcharts.SeatListQuery;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.CellRouting;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Endpoints that list a workspace's events by key or by date, and search them. */
public final class EventListEndpoints {
  private static final int DEFAULT_PAGE_SIZE = 100;
  private static final int MAX_PAGE_SIZE = 1000;
  private static final int MAX_TEXT = 200;

  private final EventIndex index;
  private final EventEndpoints events;
  private final TimeSource time;

  public EventListEndpoints(EventIndex index, EventEndpoints events, TimeSource time) {
    this.index = index;
    this.events = events;
    this.time = time;
  }

  public List<Route> routes() {
    return List.of(
        Route.read("/v1/events", WORKSPACE, SECRET)
            .routedTo(merging(Event::key, Comparator.naturalOrder()))
            .allowing(READER, DOOR, BOX_OFFICE)
            .integerQuery("limit")
            .query("after")
            .returning(200, Events.class)
            .handle(exchange -> ApiResponse.json(200, listByKey(exchange))),
        Route.read("/v1/upcoming-events", WORKSPACE, SECRET)
            .routedTo(merging(EventListEndpoints::cursorOf, Position.BY_DATE))
            .allowing(READER, DOOR, BOX_OFFICE)
            .query("search", "after")
            .integerQuery("limit")
            .returning(200, Events.class)
            .handle(exchange -> ApiResponse.json(200, listByDate(exchange, false))),
        Route.read("/v1/past-events", WORKSPACE, SECRET)
            .routedTo(merging(EventListEndpoints::cursorOf, Position.BY_DATE.reversed()))
            .allowing(READER, DOOR, BOX_OFFICE)
            .query("search", "after")
            .integerQuery("limit")
            .returning(200, Events.class)
            .handle(exchange -> ApiResponse.json(200, listByDate(exchange, true))),
        Route.read("/v1/reachable-events", WORKSPACE, SECRET)
            .routedTo(new CellRouting.Merged(EventListEndpoints::mergeReachable))
            .allowing(READER, DOOR, BOX_OFFICE)
            .query("search", "after")
            .integerQuery("limit")
            .booleanQuery("past")
            .returning(200, ReachableEvents.class)
            .handle(exchange -> reachable(listByDate(exchange, isPast(exchange)), List.of())));
  }

  private Events listByKey(Exchange exchange) {
    int limit = parseLimit(exchange);
    String after = Objects.requireNonNullElse(exchange.query(Route.AFTER), "");
    List<String> keys = index.keysAfter(exchange.credential().workspace(), after, limit + 1);
    return toPage(
        exchange, keys.stream().limit(limit), keys.size() > limit ? keys.get(limit - 1) : null);
  }

  private Events listByDate(Exchange exchange, boolean past) {
    int limit = parseLimit(exchange);
    String text = Objects.requireNonNullElse(exchange.query("search"), "");
    if (text.length() > MAX_TEXT) {
      throw Problems.invalidQuery(
          "search", "The search text must have at most " + MAX_TEXT + " characters.");
    }
    Search search =
        new Search(
            exchange.credential().workspace(),
            past,
            text,
            Position.parseCursor(exchange.query(Route.AFTER)));
    List<Position> positions = index.find(search, time.instant(), limit + 1);
    Position last = positions.size() > limit ? positions.get(limit - 1) : null;
    return toPage(
        exchange,
        positions.stream().limit(limit).map(Position::key),
        last == null ? null : last.toCursor());
  }

  private static int parseLimit(Exchange exchange) {
    return (int) exchange.query("limit", 1, MAX_PAGE_SIZE, DEFAULT_PAGE_SIZE);
  }

  private Events toPage(Exchange exchange, Stream<String> keys, @Nullable String next) {
    List<Event> items =
        keys.flatMap(key -> events.describe(exchange.credential(), key).stream()).toList();
    return new Events(items, next);
  }

  private static String cursorOf(Event event) {
    String startsAt = event.startsAt();
    return new Position(
            startsAt == null ? EventIndex.UNDATED : Instant.parse(startsAt).toEpochMilli(),
            event.key())
        .toCursor();
  }

  private static CellRouting merging(Function<Event, String> cursor, Comparator<String> order) {
    return new CellRouting.Merged(
        (exchange, responses) -> ApiResponse.json(200, merge(exchange, responses, cursor, order)));
  }

  private static ApiResponse mergeReachable(Exchange exchange, CellResponses responses) {
    return reachable(
        merge(
            exchange,
            responses.ignoring(ProblemCode.CELL_UNAVAILABLE),
            EventListEndpoints::cursorOf,
            isPast(exchange) ? Position.BY_DATE.reversed() : Position.BY_DATE),
        responses.unreachableCells());
  }

  private static ApiResponse reachable(Events page, List<String> unreachableCells) {
    return ApiResponse.json(200, new ReachableEvents(page.items(), page.next(), unreachableCells));
  }

  private static boolean isPast(Exchange exchange) {
    return SeatListQuery.parseFlag(exchange, "past", false);
  }

  private static Events merge(
      Exchange exchange,
      CellResponses responses,
      Function<Event, String> cursor,
      Comparator<String> order) {
    List<Events> pages = responses.parse(Events.class);
    // An incomplete list is not checked for moves, so it can have an event twice.
    MergedPage<String, Event> page =
        MergedPage.of(
            pages.stream()
                .flatMap(part -> part.items().stream())
                .collect(Collectors.toMap(cursor, event -> event, (first, _) -> first)),
            pages.stream().flatMap(part -> Stream.ofNullable(part.next())).toList(),
            order,
            parseLimit(exchange));
    return new Events(page.items(), page.next());
  }
}
