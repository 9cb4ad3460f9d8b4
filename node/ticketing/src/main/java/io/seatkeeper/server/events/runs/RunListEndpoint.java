package io.seatkeeper.server.events.runs;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cellcalls.CellResponses;
import io.seatkeeper.server.cellcalls.MergedPage;
import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.events.details.RunKeys;
import io.seatkeeper.server.events.runs.RunBodies.DateLock;
import io.seatkeeper.server.events.runs.RunBodies.PaidAmount;
import io.seatkeeper.server.events.runs.RunBodies.Run;
import io.seatkeeper.server.events.runs.RunBodies.RunDate;
import io.seatkeeper.server.events.runs.RunBodies.Runs;
import io.seatkeeper.server.events.search.EventIndex;
import io.seatkeeper.server.events.search.EventIndex.Position;
import io.seatkeeper.server.events.seatingcharts.SeatListQuery;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.CellRouting;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists a workspace's runs by date, with their totals. A single event is a run of one date. */
final class RunListEndpoint {
  private static final int DEFAULT_PAGE_SIZE = 50;
  private static final int MAX_PAGE_SIZE = 100;

  private final EventIndex index;
  private final RunDateReader reader;
  private final EventDetailsStore eventDetails;
  private final TimeSource time;

  RunListEndpoint(
      EventIndex index, RunDateReader reader, EventDetailsStore eventDetails, TimeSource time) {
    this.index = index;
    this.reader = reader;
    this.eventDetails = eventDetails;
    this.time = time;
  }

  Route route() {
    return Route.read("/v1/runs", WORKSPACE, SECRET)
        .routedTo(new CellRouting.Merged(RunListEndpoint::merge))
        .allowing(READER, BOX_OFFICE)
        .query("after")
        .integerQuery("limit")
        .booleanQuery("past")
        .returning(200, Runs.class)
        .handle(this::list);
  }

  private ApiResponse list(Exchange exchange) {
    String workspace = exchange.credential().workspace();
    int limit = parseLimit(exchange);
    List<Position> page =
        index.findRuns(
            workspace,
            isPast(exchange),
            Position.parseCursor(exchange.query(Route.AFTER)),
            time.instant(),
            limit + 1);
    List<Run> runs =
        page.stream()
            .limit(limit)
            .flatMap(position -> describe(workspace, position).stream())
            .toList();
    return ApiResponse.json(
        200,
        new Runs(runs, page.size() > limit ? page.get(limit - 1).toCursor() : null, List.of()));
  }

  private Optional<Run> describe(String workspace, Position position) {
    String key = RunKeys.of(position.key());
    List<RunDate> dates = reader.read(workspace, index.keysOfRun(workspace, key), _ -> null);
    if (dates.isEmpty()) {
      return Optional.empty();
    }
    RunDate next =
        dates.stream().filter(date -> date.locked() == null).findFirst().orElse(dates.getLast());
    long seats = 0;
    long bookedCount = 0;
    Map<String, Long> totals = new TreeMap<>();
    for (RunDate date : dates) {
      seats += date.locked() == DateLock.CANCELLED ? date.booked() : date.seats();
      bookedCount += date.booked();
      date.paid().forEach(amount -> totals.merge(amount.currency(), amount.amount(), Long::sum));
    }
    return Optional.of(
        new Run(
            key,
            next.key(),
            next.name(),
            eventDetails.get(workspace, next.key()).record().picture(),
            seats,
            bookedCount,
            totals.entrySet().stream().map(PaidAmount::of).toList(),
            dates,
            position.toCursor()));
  }

  private static ApiResponse merge(Exchange exchange, CellResponses responses) {
    List<Runs> pages = responses.ignoring(ProblemCode.CELL_UNAVAILABLE).parse(Runs.class);
    // A run that is moving can be in two cells' pages.
    MergedPage<String, Run> page =
        MergedPage.of(
            pages.stream()
                .flatMap(part -> part.items().stream())
                .collect(Collectors.toMap(Run::cursor, run -> run, (first, _) -> first)),
            pages.stream().flatMap(part -> Stream.ofNullable(part.next())).toList(),
            isPast(exchange) ? Position.BY_DATE.reversed() : Position.BY_DATE,
            parseLimit(exchange));
    return ApiResponse.json(200, new Runs(page.items(), page.next(), responses.unreachableCells()));
  }

  private static int parseLimit(Exchange exchange) {
    return (int) exchange.query("limit", 1, MAX_PAGE_SIZE, DEFAULT_PAGE_SIZE);
  }

  private static boolean isPast(Exchange exchange) {
    return SeatListQuery.parseFlag(exchange, "past", false);
  }
}
