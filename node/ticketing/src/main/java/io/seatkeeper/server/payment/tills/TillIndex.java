package io.seatkeeper.server.payment.tills;

import io.seatkeeper.server.payment.tills.TillRequests.KeptTill;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.readmodel.DocumentProjection;
import io.seatkeeper.server.state.readmodel.OrderIndex;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Finds a workspace's tills by when they were open. Not for event loops. */
final class TillIndex {
  private static final String SCHEMA =
      """
      CREATE TABLE tills (
        document_id INTEGER PRIMARY KEY REFERENCES documents ON DELETE CASCADE,
        workspace TEXT, till TEXT, position TEXT, opened_at INTEGER, closed_at INTEGER);
      CREATE INDEX tills_by_state ON tills (workspace, closed_at IS NULL, position);
      CREATE INDEX tills_by_time ON tills (workspace, opened_at, closed_at);
      """;

  private final OrderIndex index;

  TillIndex(OrderIndex index, DocumentStore<KeptTill> tills) {
    this.index = index;
    index.register(
        new DocumentProjection(
            tills.kind().prefix(),
            SCHEMA,
            (sql, id, name, document) -> {
              KeptTill till = tills.parse(document);
              sql.update(
                  "INSERT INTO tills VALUES (?1, ?2, ?3, ?4, unixepoch(?5), unixepoch(?6))",
                  id,
                  document.workspace(),
                  name,
                  sortKey(till.openedAt(), name),
                  till.openedAt(),
                  till.closedAt());
            }));
  }

  /** Sorts by opening time, and is the cursor for the tills that follow. */
  static String sortKey(String openedAt, String till) {
    return openedAt + "/" + till;
  }

  /**
   * The ids of the open or the closed tills, the latest first.
   *
   * @param after a {@link #sortKey}; null to begin with the latest
   */
  List<String> listPage(String workspace, boolean open, @Nullable String after, int limit) {
    return index.query(sql ->
        sql.list(
            """
            SELECT till FROM tills INDEXED BY tills_by_state
            WHERE workspace = ? AND (closed_at IS NULL) = ? AND position < ?
            ORDER BY position DESC LIMIT ?
            """,
            row -> row.getString(1),
            workspace,
            open,
            // Sorts after every time.
            Objects.requireNonNullElse(after, "~"),
            limit));
  }

  /** The ids of the tills that were open at some time between two others, the earliest first. */
  List<String> openBetween(String workspace, Instant from, Instant until) {
    return index.query(sql ->
        sql.list(
            """
            SELECT till FROM tills INDEXED BY tills_by_time
            WHERE workspace = ? AND opened_at <= ? AND (closed_at IS NULL OR closed_at >= ?)
            ORDER BY opened_at, till DESC
            """,
            row -> row.getString(1),
            workspace,
            until.getEpochSecond(),
            from.getEpochSecond()));
  }
}
