package io.seatkeeper.server.model;

import io.seatkeeper.server.model.Ledger.Event;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The lists of receipts and orders, and the SQL snapshot, agree with the books to the cent. */
final class ExportChecks {
  private static final String ORDERS =
      """
      SELECT reference, total, paid, refunded, refund_due FROM orders
      JOIN events ON events.id = event_id WHERE key GLOB ?
      """;
  private static final String MOVEMENTS =
      """
      SELECT reference, kind, amount, net, ifnull(movements.payment_method, ''), ifnull(till, '')
      FROM movements JOIN orders ON orders.id = order_id JOIN events ON events.id = event_id
      WHERE key GLOB ? ORDER BY movements.rowid
      """;

  private ExportChecks() {}

  static void all(Run run) {
    tables(run, run.ledger.events);
    run.node.workspaces.forEach(workspace -> sqlSnapshot(run, workspace));
  }

  static void tables(Run run, List<Event> events) {
    receipts(run, events);
    orders(run, events);
  }

  private static void receipts(Run run, List<Event> events) {
    for (Event event : events) {
      long total = 0;
      for (Map<String, String> row : table(run, event, "/receipts.csv")) {
        total += cents(row, "total"::equals);
        Fault.requireEqual(
            "the tax columns of a receipt add up to its tax",
            cents(row, name -> name.startsWith("tax ")),
            cents(row, "tax"::equals));
      }
      Fault.requireEqual(
          "the lists of receipts add up to the sales",
          total,
          run.ledger.ordersOf(List.of(event)).stream().mapToLong(Order::worth).sum());
    }
  }

  private static void orders(Run run, List<Event> events) {
    for (Event event : events) {
      List<Map<String, String>> rows = table(run, event, "/orders.csv");
      for (Order order : run.ledger.ordersOf(List.of(event))) {
        Map<String, Long> expected =
            Map.of(
                "line total", order.seats.stream().mapToLong(Ticket::amount).sum(),
                "order fee", order.fee,
                "order total", order.total(),
                "refund due", order.due(),
                "refunded", order.books.refunded(),
                "paid", order.books.taken(),
                "kept", order.retained(),
                "allowance", order.adjustments.goodwill(),
                "still to pay", order.owed());
        Map<String, Long> shown = new HashMap<>();
        for (Map<String, String> row : rows) {
          if (order.reference.equals(row.get("order"))) {
            expected
                .keySet()
                .forEach(column -> shown.merge(column, cents(row, column::equals), Long::sum));
          }
        }
        Fault.requireEqual("the export of orders has each order's money", shown, expected);
      }
    }
  }

  private static List<Map<String, String>> table(Run run, Event event, String file) {
    List<String[]> lines =
        run.text(event.workspace.reader(), "/v1/events/" + event.key + file)
            .replace("\uFEFF", "")
            .lines()
            .map(line -> line.split(",", -1))
            .toList();
    String[] head = lines.getFirst();
    return lines.stream()
        .skip(1)
        .map(cells ->
            IntStream.range(0, head.length)
                .boxed()
                .collect(Collectors.toMap(at -> head[at], at -> cells[at])))
        .toList();
  }

  private static long cents(Map<String, String> row, Predicate<String> column) {
    return row.entrySet().stream()
        .filter(cell -> column.test(cell.getKey()) && !cell.getValue().isEmpty())
        .mapToLong(cell -> new BigDecimal(cell.getValue()).movePointRight(2).longValueExact())
        .sum();
  }

  static void sqlSnapshot(Run run, Workspace workspace) {
    List<Order> orders =
        run.ledger.orders.stream()
            .filter(order -> order.event.workspace.equals(workspace))
            .toList();
    if (orders.stream().anyMatch(order -> !order.free)) {
      Path file = run.node.download(workspace.owner(), "/v1/sales.sqlite");
      try (Connection sql = DriverManager.getConnection("jdbc:sqlite:" + file)) {
        compare(orders, rows(run, sql, ORDERS), rows(run, sql, MOVEMENTS));
      } catch (SQLException e) {
        throw new Fault("the SQL snapshot can be queried", e);
      }
    }
  }

  private static void compare(
      List<Order> orders, Map<String, List<String>> sums, Map<String, List<String>> movements) {
    for (Order order : orders) {
      Fault.requireEqual(
          "the SQL snapshot has each order's money",
          sums.getOrDefault(order.reference, List.of()),
          List.of(
              "%d %d %d %d"
                  .formatted(
                      order.total(), order.books.taken(), order.books.refunded(), order.due())));
      Fault.requireEqual(
          "the SQL snapshot has each order's movements",
          movements.getOrDefault(order.reference, List.of()),
          order.books.movements().stream().map(MovementChecks::row).toList());
    }
  }

  /** The rows for the run's events by their first column, with the others joined by spaces. */
  private static Map<String, List<String>> rows(Run run, Connection sql, String query)
      throws SQLException {
    Map<String, List<String>> rows = new HashMap<>();
    try (PreparedStatement statement = sql.prepareStatement(query)) {
      statement.setString(1, run.name + "[a-z]*");
      try (ResultSet row = statement.executeQuery()) {
        while (row.next()) {
          StringJoiner cells = new StringJoiner(" ");
          for (int column = 2; column <= row.getMetaData().getColumnCount(); column++) {
            cells.add(row.getString(column));
          }
          rows.computeIfAbsent(row.getString(1), _ -> new ArrayList<>()).add(cells.toString());
        }
      }
    }
    return rows;
  }
}
