package io.seatkeeper.server.api.admin.events;

import io.seatkeeper.replication.AuditReader.AuditPage;
import io.seatkeeper.replication.AuditReader.AuditQuery;
import io.seatkeeper.replication.AuditReader.AuditRecord;
import io.seatkeeper.server.api.admin.events.EventResponses.AuditItem;
import io.seatkeeper.server.api.inventory.context.EventAuditLog;
import io.seatkeeper.server.api.inventory.export.TableExport;
import io.seatkeeper.server.api.inventory.export.TableRows;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** An event's audit log, or part of it, as a table with one row per change. */
final class AuditLogRows implements TableRows {
  private final EventAuditLog auditLog;
  private final Function<AuditRecord, AuditItem> describe;
  private final TableExport table;
  private @Nullable AuditQuery query;

  /**
   * @param query the query for the first page
   */
  AuditLogRows(
      EventAuditLog auditLog,
      AuditQuery query,
      Function<AuditRecord, AuditItem> describe,
      TableExport table) {
    this.auditLog = auditLog;
    this.query = query;
    this.describe = describe;
    this.table =
        table.head(
            "time" + table.timesIn(),
            "what",
            "place",
            "quantity",
            "before",
            "after",
            "blocked",
            "order",
            "key",
            "detail",
            "version");
  }

  @Override
  public TableExport format() {
    return table;
  }

  @Override
  public boolean isFinished() {
    return query == null;
  }

  @Override
  public byte[] next() {
    AuditQuery asked = Objects.requireNonNull(query);
    AuditPage page = auditLog.read(asked);
    page.records().forEach(this::add);
    query = page.next() == 0 ? null : asked.next(page);
    return query == null ? table.finish() : table.take();
  }

  private void add(AuditRecord entry) {
    AuditItem item = describe.apply(entry);
    table.time(entry.wallMillis()).cell(item.what()).cell(text(item.label()));
    if (item.quantity() == null) {
      table.cell("");
    } else {
      table.cell(item.quantity());
    }
    table
        .cell(text(item.previousStatus()))
        .cell(text(item.status()))
        .cell(Boolean.TRUE.equals(item.blocked()) ? "yes" : "")
        .cell(text(item.order()))
        .cell(text(item.key()))
        .cell(text(item.detail()))
        .cell(item.version())
        .end();
  }

  private static String text(@Nullable String value) {
    return value == null ? "" : value;
  }
}
