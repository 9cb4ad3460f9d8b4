package io.seatkeeper.server.accounting.settlements;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.EVENT;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;
import static io.seatkeeper.server.route.RouteTrait.BACKGROUND;

import io.seatkeeper.server.accounting.receipts.PaidOrders;
import io.seatkeeper.server.accounting.receipts.PaidOrders.Account;
import io.seatkeeper.server.accounting.settlements.SettlementBodies.Books;
import io.seatkeeper.server.accounting.settlements.SettlementBodies.BooksSheet;
import io.seatkeeper.server.appearance.profile.OrganiserProfileStore;
import io.seatkeeper.server.cellcalls.CellResponses;
import io.seatkeeper.server.payment.tills.TillRequests.Till;
import io.seatkeeper.server.payment.tills.TillStore;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.CellRouting;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.Content;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import io.seatkeeper.server.tickets.DirectBookings;
import io.seatkeeper.server.translations.PageTexts;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/** Endpoints for the settlement of an event or a date range, as JSON or as a workbook. */
final class SettlementEndpoints {
  private static final String OF_EVENT = "/v1/events/{event}/settlement";
  private static final String OF_DAYS = "/v1/settlement";
  private static final String LANGUAGE = "lang";
  private static final String FROM = "from";
  private static final String UNTIL = "until";
  private static final String ZONE = "timeZone";

  private final EventDirectory directory;
  private final PaidOrders paidOrders;
  private final TillStore tills;
  private final OrganiserProfileStore profiles;
  private final PageTexts texts;

  /** Limits concurrent settlements, because each reads many orders. */
  private final Semaphore permits = new Semaphore(2);

  SettlementEndpoints(
      EventDirectory directory,
      PaidOrders paidOrders,
      TillStore tills,
      OrganiserProfileStore profiles,
      PageTexts texts) {
    this.directory = directory;
    this.paidOrders = paidOrders;
    this.tills = tills;
    this.profiles = profiles;
    this.texts = texts;
  }

  List<Route> routes() {
    return List.of(
        Route.read(OF_EVENT, EVENT, SECRET)
            .allowing(READER, BOX_OFFICE)
            .with(BACKGROUND)
            .returning(200, Books.class)
            .handle(request -> jsonResponse(eventSettlement(request))),
        Route.read(OF_EVENT + ".xlsx", EVENT, SECRET)
            .allowing(READER, BOX_OFFICE)
            .query(LANGUAGE)
            .returning(200, Content.XLSX)
            .handle(exchange ->
                workbookResponse(exchange, eventSettlement(exchange), "", exchange.param("event"))),
        Route.read(OF_DAYS, WORKSPACE, SECRET)
            .routedTo(CellRouting.merging(Books.class, this::merge))
            .allowing(READER, BOX_OFFICE)
            .with(BACKGROUND)
            .requiredQuery(FROM, UNTIL)
            .query(ZONE)
            .returning(200, Books.class)
            .handle(request -> jsonResponse(dateRangeSettlement(request))),
        Route.read(OF_DAYS + ".xlsx", WORKSPACE, SECRET)
            .routedTo(
                new CellRouting.Merged((exchange, responses) ->
                    dateRangeWorkbook(exchange, merge(responses.parse(Books.class)))))
            .allowing(READER, BOX_OFFICE)
            .requiredQuery(FROM, UNTIL)
            .query(ZONE, LANGUAGE)
            .returning(200, Content.XLSX)
            .handle(this::dateRangeWorkbook));
  }

  private static ApiResponse jsonResponse(Books settlement) {
    return ApiResponse.json(200, settlement);
  }

  private ApiResponse dateRangeWorkbook(Exchange exchange) throws InterruptedException {
    Books settlement = dateRangeSettlement(exchange);
    return exchange.header(CellResponses.PART_HEADER) == null
        ? dateRangeWorkbook(exchange, settlement)
        : jsonResponse(settlement);
  }

  private ApiResponse dateRangeWorkbook(Exchange exchange, Books settlement) {
    LocalDate from = parseDate(exchange, FROM);
    LocalDate until = parseDate(exchange, UNTIL);
    return workbookResponse(exchange, settlement, from + " – " + until, from + "-" + until);
  }

  /**
   * @param days empty for a single event
   */
  private ApiResponse workbookResponse(
      Exchange exchange, Books settlement, String days, String fileName) {
    SettlementTexts settlementTexts =
        new SettlementTexts(texts, Objects.requireNonNullElse(exchange.query(LANGUAGE), "en"));
    String organiser = profiles.letterhead(exchange.credential().workspace()).name();
    return new SettlementWorkbook(
            settlementTexts,
            days.isEmpty() ? ZoneOffset.UTC : tillZones(exchange, settlement.sheets()).getFirst())
        .write(settlement, organiser, days)
        .toResponse("settlement-" + fileName);
  }

  private Books eventSettlement(Exchange exchange) {
    Map<String, SettlementTotals> counts = new TreeMap<>();
    runWithPermit(() ->
        paidOrders.forEachInEvent(
            exchange.param("event"),
            exchange.credential(),
            number ->
                account ->
                    totalsFor(counts, account)
                        .add(
                            account,
                            EventShares.current(account.order()),
                            _ -> true,
                            event -> event == number)));
    // A deleted event has a settlement too, but no places to count.
    EventMetadata metadata =
        directory.findOrNull(WorkspaceScope.of(exchange), exchange.param("event"));
    return new Books(
        toSheets(counts),
        List.of(),
        metadata == null ? null : DirectBookings.countPlaces(metadata));
  }

  private Books dateRangeSettlement(Exchange exchange) throws InterruptedException {
    LocalDate from = parseDate(exchange, FROM);
    LocalDate until = parseDate(exchange, UNTIL);
    Optional<ZoneId> chosenZone = parseTimeZone(exchange);
    if (until.isBefore(from)) {
      throw Problems.invalidQuery(UNTIL, "The end date is before the start date. Swap them.");
    }
    String workspace = exchange.credential().workspace();
    Map<String, SettlementTotals> counts = new TreeMap<>();
    Consumer<Account> count =
        account -> {
          LongPredicate days =
              wallMillis -> {
                LocalDate day =
                    chosenZone
                        .map(zone -> LocalDate.ofInstant(Instant.ofEpochMilli(wallMillis), zone))
                        .orElseGet(() -> account.receiptDates().apply(wallMillis));
                return !day.isBefore(from) && !day.isAfter(until);
              };
          totalsFor(counts, account)
              .add(account, EventShares.asIssued(account.order()), days, _ -> true);
        };
    runWithPermit(() -> paidOrders.forEachInDateRange(workspace, from, until, count));
    List<BooksSheet> sheets = toSheets(counts);
    List<ZoneId> zones = tillZones(exchange, sheets);
    List<Till> openTills =
        tills.openBetween(
            workspace,
            Collections.min(
                zones.stream().map(zone -> from.atStartOfDay(zone).toInstant()).toList()),
            Collections.max(
                zones.stream()
                    .map(zone -> until.atTime(LocalTime.MAX).atZone(zone).toInstant())
                    .toList()));
    return new Books(sheets, openTills, null);
  }

  /** A till has no time zone of its own, so it follows the events that were sold. Never empty. */
  private static List<ZoneId> tillZones(Exchange exchange, List<BooksSheet> sheets) {
    List<ZoneId> ofEvents =
        sheets.stream()
            .flatMap(sheet -> sheet.evenings().stream())
            .map(event -> ZoneId.of(event.timeZone()))
            .distinct()
            .toList();
    return parseTimeZone(exchange)
        .map(List::of)
        .orElse(ofEvents.isEmpty() ? List.of(ZoneOffset.UTC) : ofEvents);
  }

  private void runWithPermit(Runnable count) {
    if (!permits.tryAcquire()) {
      throw Problems.overloaded(2).toException();
    }
    try {
      count.run();
    } finally {
      permits.release();
    }
  }

  private SettlementTotals totalsFor(Map<String, SettlementTotals> counts, Account account) {
    return counts.computeIfAbsent(
        account.order().currency(), currency -> new SettlementTotals(currency, tills));
  }

  private static List<BooksSheet> toSheets(Map<String, SettlementTotals> counts) {
    return counts.values().stream()
        .filter(count -> !count.isEmpty())
        .map(SettlementTotals::toSheet)
        .toList();
  }

  private static LocalDate parseDate(Exchange exchange, String parameter) {
    try {
      return LocalDate.parse(Objects.requireNonNullElse(exchange.query(parameter), ""));
    } catch (DateTimeParseException _) {
      throw Problems.invalidQuery(
          parameter, "The parameter " + parameter + " must be a date, such as 2027-03-31.");
    }
  }

  static Optional<ZoneId> parseTimeZone(Exchange exchange) {
    try {
      return Optional.ofNullable(exchange.query(ZONE)).map(ZoneId::of);
    } catch (DateTimeException _) {
      throw Problems.invalidQuery(
          ZONE, "The time zone must be an IANA name, such as Europe/Berlin.");
    }
  }

  private Books merge(List<Books> parts) {
    Map<String, SettlementTotals> counts = new TreeMap<>();
    parts.stream()
        .flatMap(part -> part.sheets().stream())
        .forEach(sheet ->
            counts
                .computeIfAbsent(
                    sheet.currency(), currency -> new SettlementTotals(currency, tills))
                .addSheet(sheet));
    return new Books(
        toSheets(counts), parts.stream().flatMap(part -> part.tills().stream()).toList(), null);
  }
}
