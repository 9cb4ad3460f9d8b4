package io.seatkeeper.server.accounting.sqlsnapshot;

import io.seatkeeper.server.state.placement.CellExport;
import io.seatkeeper.server.state.readmodel.Sql;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A row of the SQL snapshot. An order's lines follow it, and get its id when they are inserted.
 *
 * @param event the event that it was read with
 * @param values whole numbers, strings and nulls
 */
record SnapshotRow(int event, Table table, List<@Nullable Object> values) {
  static final CellExport.RowFormat<SnapshotRow> FORMAT =
      new CellExport.RowFormat<>(
          Comparator.comparingInt(SnapshotRow::event),
          (to, row) ->
              to.number(row.event)
                  .text(row.table.name())
                  .bytes(new JsonArray(row.values).toBuffer().getBytes()),
          from ->
              of(
                  (int) from.number(),
                  Table.valueOf(from.text()),
                  new JsonArray(Buffer.buffer(from.bytes())).stream().toArray()));

  /** The names are sent between cells. */
  enum Table {
    EVENTS("INSERT INTO events VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)"),
    SCANS("INSERT INTO scans VALUES (?, ?, ?, ?, ?)"),
    ORDERS(
        "INSERT INTO orders VALUES (NULL, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, NULL,"
            + " NULL, NULL, NULL, NULL, NULL)"),
    /** Completes the order inserted last. Cells of 19c300ae send it as a row of its own too. */
    ORDER_SOURCES(
        "UPDATE orders SET (utm_source, utm_medium, utm_campaign, utm_term, utm_content, ref) = (?,"
            + " ?, ?, ?, ?, ?) WHERE id = (SELECT max(id) FROM orders)"),
    ORDER_LINES(
        "INSERT INTO order_lines VALUES ((SELECT max(id) FROM orders), ?, ?, ?, ?, ?, ?, ?, ?)"),
    MOVEMENTS("INSERT INTO movements VALUES ((SELECT max(id) FROM orders), ?, ?, ?, ?, ?, ?)");

    private final String insert;

    Table(String insert) {
      this.insert = insert;
    }
  }

  static SnapshotRow of(int event, Table table, @Nullable Object... values) {
    return new SnapshotRow(event, table, Arrays.asList(values));
  }

  void insert(Sql sql) throws SQLException {
    sql.update(table.insert, values.toArray());
  }
}
