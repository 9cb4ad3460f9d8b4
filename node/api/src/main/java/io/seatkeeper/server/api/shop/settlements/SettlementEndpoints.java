package io.seatkeeper.server.api.shop.settlements;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.EVENT;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;
import static io.seatkeeper.server.route.RouteTrait.BACKGROUND;

import io.seatkeeper.server.api.inventory.shows.OrganiserProfileStore;
import io.seatkeeper.server.api.shop.payments.TillRequests.Till;
import io.seatkeeper.server.api.shop.payments.TillStore;
import io.seatkeeper.server.api.shop.receipts.PaidOrders;
import io.seatkeeper.server.api.shop.receipts.PaidOrders.Account;
import io.seatkeeper.server.api.shop.settlements.SettlementBodies.Books;
import io.seatkeeper.server.api.shop.settlements.SettlementBodies.BooksSheet;
import io.seatkeeper.server.exchange.ApiResponse;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.route.Content;
import io.seatkeeper.server.ticketing.page.PageTexts;
import io.seatkeeper.server.ticketing.page.SettlementTexts;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.function.IntPredicate;
import java.util.function.LongPredicate;

/** Endpoints for the settlement of an event or a date range, as JSON or as a workbook. */
final class SettlementEndpoints {
  private static final String OF_EVENT = "/v1/events/{event}/settlement";
  private static final String OF_DAYS = "/v1/settlement";
  private static final String LANGUAGE = "lang";
  private static final String FROM = "from";
  private static final String UNTIL = "until";
  private static final String ZONE = "timeZone";

  private final PaidOrders paid;
  private final TillStore tills;
  private final OrganiserProfileStore profiles;
  private final PageTexts texts;

  /** Limits concurrent settlements, because each reads many orders. */
  private final Semaphore turns = new Semaphore(2);

  SettlementEndpoints(
      PaidOrders paid, TillStore tills, OrganiserProfileStore profiles, PageTexts texts) {
    this.paid = paid;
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
            .handle(each -> figures(ofEvent(each))),
        Route.read(OF_EVENT + ".xlsx", EVENT, SECRET)
            .allowing(READER, BOX_OFFICE)
            .query(LANGUAGE)
            .returning(200, Content.XLSX)
            .handle(each -> workbook(each, ofEvent(each), "", each.param("event"))),
        Route.read(OF_DAYS, WORKSPACE, SECRET)
            .allowing(READER, BOX_OFFICE)
            .with(BACKGROUND)
            .requiredQuery(FROM, UNTIL)
            .query(ZONE)
            .returning(200, Books.class)
            .handle(each -> figures(ofDays(each))),
        Route.read(OF_DAYS + ".xlsx", WORKSPACE, SECRET)
            .allowing(READER, BOX_OFFICE)
            .requiredQuery(FROM, UNTIL)
            .query(ZONE, LANGUAGE)
            .returning(200, Content.XLSX)
            .handle(this::workbookOfDays));
  }

  private static ApiResponse figures(Books books) {
    return ApiResponse.json(200, books);
  }

  private ApiResponse workbookOfDays(Exchange exchange) {
    Books books = ofDays(exchange);
    LocalDate from = day(exchange, FROM);
    LocalDate until = day(exchange, UNTIL);
    return workbook(exchange, books, from + " – " + until, from + "-" + until);
  }

  /**
   * @param days empty for a single event
   */
  private ApiResponse workbook(Exchange exchange, Books books, String days, String fileName) {
    SettlementTexts settlementTexts =
        new SettlementTexts(texts, Objects.requireNonNullElse(exchange.query(LANGUAGE), "en"));
    String house = profiles.letterhead(exchange.credential().workspace()).name();
    return new SettlementWorkbook(settlementTexts, days.isEmpty() ? ZoneOffset.UTC : zone(exchange))
        .write(books, house, days)
        .answer("settlement-" + fileName);
  }

  private Books ofEvent(Exchange exchange) {
    Map<String, SettlementTotals> counts = new TreeMap<>();
    inTurn(
        () ->
            paid.tellOfEvent(
                exchange.param("event"),
                exchange.credential(),
                number -> account -> add(counts, account, _ -> true, event -> event == number)));
    return new Books(sheets(counts), List.of());
  }

  private Books ofDays(Exchange exchange) {
    LocalDate from = day(exchange, FROM);
    LocalDate until = day(exchange, UNTIL);
    ZoneId zone = zone(exchange);
    if (until.isBefore(from)) {
      throw Problems.invalidQuery(UNTIL, "The end date is before the start date. Swap them.");
    }
    String workspace = exchange.credential().workspace();
    Map<String, SettlementTotals> counts = new TreeMap<>();
    LongPredicate days =
        wallMillis -> {
          LocalDate day = LocalDate.ofInstant(Instant.ofEpochMilli(wallMillis), zone);
          return !day.isBefore(from) && !day.isAfter(until);
        };
    inTurn(
        () ->
            paid.tellOfDays(
                workspace, from, until, account -> add(counts, account, days, _ -> true)));
    List<Till> open =
        tills.openBetween(
            workspace,
            from.atStartOfDay(zone).toInstant(),
            until.atTime(LocalTime.MAX).atZone(zone).toInstant());
    return new Books(sheets(counts), open);
  }

  private void inTurn(Runnable count) {
    if (!turns.tryAcquire()) {
      throw Problems.overloaded(2).thrown();
    }
    try {
      count.run();
    } finally {
      turns.release();
    }
  }

  private void add(
      Map<String, SettlementTotals> counts,
      Account account,
      LongPredicate days,
      IntPredicate events) {
    counts
        .computeIfAbsent(account.order().currency(), SettlementTotals::new)
        .add(account, tills.paidBy(account.order()), days, events);
  }

  private static List<BooksSheet> sheets(Map<String, SettlementTotals> counts) {
    return counts.values().stream()
        .filter(count -> !count.isEmpty())
        .map(SettlementTotals::sheet)
        .toList();
  }

  private static LocalDate day(Exchange exchange, String parameter) {
    try {
      return LocalDate.parse(Objects.requireNonNullElse(exchange.query(parameter), ""));
    } catch (DateTimeParseException _) {
      throw Problems.invalidQuery(
          parameter, "The parameter " + parameter + " must be a date, such as 2027-03-31.");
    }
  }

  static ZoneId zone(Exchange exchange) {
    try {
      return ZoneId.of(Objects.requireNonNullElse(exchange.query(ZONE), "UTC"));
    } catch (DateTimeException _) {
      throw Problems.invalidQuery(
          ZONE, "The time zone must be an IANA name, such as Europe/Berlin.");
    }
  }
}
