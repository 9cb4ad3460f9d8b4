package io.seatkeeper.server.state.readmodel;

import io.seatkeeper.core.state.OrderView;
import java.sql.SQLException;

/**
 * A feature's tables about orders. Rows that reference {@code orders} with {@code ON DELETE
 * CASCADE} are removed whenever their order changes.
 */
public interface OrderProjection {
  String schema();

  /**
   * Adds the rows for an order.
   *
   * @param id of its row in the table of orders
   */
  void insert(Sql sql, long id, OrderView order) throws SQLException;
}
