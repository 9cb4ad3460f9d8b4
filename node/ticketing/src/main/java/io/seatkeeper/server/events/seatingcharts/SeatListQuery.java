package io.seatkeeper.server.events.seatingcharts;

import io.seatkeeper.server.charts.seatlist.SeatListImportOptions;
import io.seatkeeper.server.charts.seatlist.SeatListImporter;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.RouteBuilder;
import io.seatkeeper.server.sheets.columns.AnswerMemory;
import io.seatkeeper.server.sheets.columns.Asking;
import io.seatkeeper.server.sheets.columns.ColumnAnswer;
import io.seatkeeper.server.sheets.columns.ColumnReview;
import io.seatkeeper.server.sheets.values.SeatListColumnMapping;
import io.seatkeeper.server.sheets.values.SeatListColumnMapping.Column;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The query parameters of a seat list upload. */
public final class SeatListQuery {
  private static final String ENCODING = "encoding";
  private static final String SHEET = "sheet";
  private static final String COLUMNS = ColumnReview.OPTION;
  public static final String ASK = "ask";
  private static final String ORDER = "order";
  private static final String VENUE = "venue";

  private SeatListQuery() {}

  public static RouteBuilder addTo(RouteBuilder route) {
    return route.query(ENCODING, SHEET, COLUMNS).booleanQuery(ASK).query(ORDER, VENUE);
  }

  public static SeatListImportOptions parse(Exchange exchange, AnswerMemory memory) {
    return new SeatListImportOptions(
        parseEncoding(exchange),
        queryOrEmpty(exchange, SHEET),
        parseSeatColumns(exchange),
        parseAsking(exchange),
        parseOrder(exchange),
        queryOrEmpty(exchange, VENUE),
        memory);
  }

  /** Parses the parameter {@code ask} of any kind of list. */
  public static Asking parseAsking(Exchange exchange) {
    if (queryOrEmpty(exchange, ASK).isEmpty()) {
      return Asking.ALWAYS;
    }
    return parseFlag(exchange, ASK, true) ? Asking.UNLESS_ANSWERED : Asking.NEVER;
  }

  /** The encoding that a request names for its list; empty for none. */
  public static String parseEncoding(Exchange exchange) {
    String encoding = queryOrEmpty(exchange, ENCODING);
    if (!encoding.isEmpty() && !SeatListImporter.isEncoding(encoding)) {
      throw Problems.invalidQuery(
          ENCODING, "Specify an encoding such as windows-1252, shift_jis or utf-8.");
    }
    return encoding;
  }

  public static boolean parseFlag(Exchange exchange, String name, boolean otherwise) {
    String value = queryOrEmpty(exchange, name);
    if (!Set.of("", "true", "false").contains(value)) {
      throw Problems.invalidQuery(name, "Use " + name + "=true or " + name + "=false.");
    }
    return value.isEmpty() ? otherwise : value.equals("true");
  }

  private static SeatListImportOptions.@Nullable Order parseOrder(Exchange exchange) {
    String value = queryOrEmpty(exchange, ORDER);
    return value.isEmpty()
        ? null
        : Stream.of(SeatListImportOptions.Order.values())
            .filter(order -> order.optionValue().equalsIgnoreCase(value))
            .findFirst()
            .orElseThrow(() ->
                Problems.invalidQuery(
                    ORDER, "Use order=listed, order=counted, order=sides or order=totalled."));
  }

  /** Parses the parameter {@code columns} of any kind of list; empty if it is absent. */
  public static List<ColumnAnswer> parseColumns(
      Exchange exchange, List<String> meanings, Predicate<String> canHaveYesOrNo) {
    try {
      return exchange.query(COLUMNS) == null
          ? List.of()
          : ColumnAnswer.parseAll(queryOrEmpty(exchange, COLUMNS), meanings, canHaveYesOrNo);
    } catch (IllegalArgumentException e) {
      throw Problems.invalidQuery(COLUMNS, String.valueOf(e.getMessage()));
    }
  }

  private static List<ColumnAnswer> parseSeatColumns(Exchange exchange) {
    List<ColumnAnswer> choices =
        parseColumns(
            exchange, SeatListImportOptions.COLUMNS, SeatListColumnMapping::canHaveYesOrNo);
    SeatListColumnMapping columns =
        SeatListColumnMapping.fromOption(ColumnAnswer.meaningsOf(choices));
    for (Column column : columns.mappedColumns()) {
      if (columns.indexesOf(column).size() > 1 && !column.isRepeatable()) {
        throw Problems.invalidQuery(
            COLUMNS, "Only one column can be " + column.optionValue() + ".");
      }
    }
    return choices;
  }

  /** Returns the stripped value; empty if absent. */
  public static String queryOrEmpty(Exchange exchange, String name) {
    String value = exchange.query(name);
    return value == null ? "" : value.strip();
  }
}
