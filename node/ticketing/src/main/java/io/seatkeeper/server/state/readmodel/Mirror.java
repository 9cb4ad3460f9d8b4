package io.seatkeeper.server.state.readmodel;

import java.sql.SQLException;

/** Tables that follow a part of the replicated state. Called on its database's thread only. */
public interface Mirror {
  /** The statements that create the tables. Changing them rebuilds the database. */
  String schema();

  /**
   * Brings the tables up to at least the state as it is now. After a failure it is called again, so
   * it must be idempotent, and advance its cursors last.
   */
  void catchUp(Sql sql) throws SQLException;

  /** Resets the cursors: the database was reopened, and may lack earlier changes. */
  void reset();
}
