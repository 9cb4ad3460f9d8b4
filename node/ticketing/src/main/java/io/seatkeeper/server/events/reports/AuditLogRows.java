package io.seatkeeper.server.events.reports;

import io.seatkeeper.replication.AuditReader.AuditPage;
import io.seatkeeper.replication.AuditReader.AuditQuery;
import io.seatkeeper.replication.AuditReader.AuditRecord;
import io.seatkeeper.server.events.reports.EventResponses.AuditItem;
import io.seatkeeper.server.files.tables.TableExport;
import io.seatkeeper.server.files.tables.TableRows;
import io.seatkeeper.server.state.auditlog.EventAuditLog;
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
        table.headerRow(
            "time" + table.timeZoneSuffix(),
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
  public byte[] nextChunk() {
    AuditQuery current = Objects.requireNonNull(query);
    AuditPage page = auditLog.read(current);
    page.records().forEach(this::addRow);
    query = page.next() == 0 ? null : current.nextPage(page);
    return query == null ? table.finish() : table.drainBytes();
  }

  private void addRow(AuditRecord entry) {
    AuditItem item = describe.apply(entry);
    table.timeCell(entry.wallMillis()).cell(item.what()).cell(orEmpty(item.label()));
    if (item.quantity() == null) {
      table.cell("");
    } else {
      table.cell(item.quantity());
    }
    table
        .cell(orEmpty(item.previousStatus()))
        .cell(orEmpty(item.status()))
        .cell(Boolean.TRUE.equals(item.blocked()) ? "yes" : "")
        .cell(orEmpty(item.order()))
        .cell(orEmpty(item.key()))
        .cell(orEmpty(item.detail()))
        .cell(item.version())
        .endRow();
  }

  private static String orEmpty(@Nullable String value) {
    return value == null ? "" : value;
  }
}
