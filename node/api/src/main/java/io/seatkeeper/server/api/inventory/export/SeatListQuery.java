package io.seatkeeper.server.api.inventory.export;

import io.seatkeeper.server.charts.SeatListImportOptions;
import io.seatkeeper.server.charts.SeatListImporter;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.RouteBuilder;
import io.seatkeeper.server.problem.Problems;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The query parameters of a seat list upload. */
public final class SeatListQuery {
  private static final String ENCODING = "encoding";
  private static final String SHEET = "sheet";
  private static final String COLUMNS = "columns";
  private static final String ASK = "ask";
  private static final String ORDER = "order";
  private static final String VENUE = "venue";
  private static final int MAX_COLUMNS = 200;

  private SeatListQuery() {}

  public static RouteBuilder addTo(RouteBuilder route) {
    return route.query(ENCODING, SHEET, COLUMNS).booleanQuery(ASK).query(ORDER, VENUE);
  }

  /**
   * Parses the parameters.
   *
   * @param asks the default of {@code ask}: whether an ambiguous list is rejected with a question
   */
  public static SeatListImportOptions parse(Exchange exchange, boolean asks) {
    return new SeatListImportOptions(
        parseEncoding(exchange),
        queryOrEmpty(exchange, SHEET),
        parseColumns(exchange),
        parseFlag(exchange, ASK, asks),
        parseOrder(exchange),
        queryOrEmpty(exchange, VENUE));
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
    String said = queryOrEmpty(exchange, name);
    if (!Set.of("", "true", "false").contains(said)) {
      throw Problems.invalidQuery(name, "Use " + name + "=true or " + name + "=false.");
    }
    return said.isEmpty() ? otherwise : said.equals("true");
  }

  private static SeatListImportOptions.@Nullable Order parseOrder(Exchange exchange) {
    String given = queryOrEmpty(exchange, ORDER);
    return given.isEmpty()
        ? null
        : Stream.of(SeatListImportOptions.Order.values())
            .filter(order -> order.optionValue().equalsIgnoreCase(given))
            .findFirst()
            .orElseThrow(
                () ->
                    Problems.invalidQuery(
                        ORDER, "Use order=listed, order=counted or order=sides."));
  }

  private static List<String> parseColumns(Exchange exchange) {
    String given = queryOrEmpty(exchange, COLUMNS);
    List<String> columns =
        exchange.query(COLUMNS) == null
            ? List.of()
            : Stream.of(given.toLowerCase(Locale.ROOT).split(",", MAX_COLUMNS))
                .map(String::strip)
                .toList();
    Set<String> once = new HashSet<>();
    for (String column : columns) {
      boolean isKnown = column.isEmpty() || SeatListImportOptions.COLUMNS.contains(column);
      if (!isKnown || !(column.isEmpty() || column.equals("section") || once.add(column))) {
        throw Problems.invalidQuery(
            COLUMNS,
            "List the columns from left to right, as in columns=section,row,seat. Leave unused"
                + " columns empty. Only section may be repeated. Valid names are "
                + String.join(", ", SeatListImportOptions.COLUMNS)
                + ".");
      }
    }
    return columns;
  }

  /** Returns the stripped value; empty if absent. */
  public static String queryOrEmpty(Exchange exchange, String name) {
    String value = exchange.query(name);
    return value == null ? "" : value.strip();
  }
}
