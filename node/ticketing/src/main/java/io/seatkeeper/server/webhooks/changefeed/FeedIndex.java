package io.seatkeeper.server.webhooks.changefeed;

import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.AuditDamagedException;
import io.seatkeeper.replication.AuditReader.AuditQuery;
import io.seatkeeper.replication.AuditReader.AuditRecord;
import io.seatkeeper.replication.AuditReader.LastChange;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.state.readmodel.Database;
import io.seatkeeper.server.state.readmodel.DocumentMirror;
import io.seatkeeper.server.state.readmodel.DocumentProjection;
import io.seatkeeper.server.state.readmodel.Mirror;
import io.seatkeeper.server.state.readmodel.ReadModel;
import io.seatkeeper.server.state.readmodel.Sql;
import io.seatkeeper.server.tickets.checkin.ScanStore;
import java.io.UncheckedIOException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The first and last position of every audit log and document that the change feed reads. With it,
 * a page opens only those that overlap it, however old its cursor is.
 */
final class FeedIndex {
  private static final String SCHEMA =
      """
      CREATE TABLE spans (
        source TEXT, name TEXT, first INTEGER, last INTEGER,
        document_id INTEGER UNIQUE REFERENCES documents ON DELETE CASCADE,
        PRIMARY KEY (source, name)) WITHOUT ROWID;
      CREATE INDEX by_first ON spans (source, first, name, last);
      CREATE INDEX by_last ON spans (source, last, first);
      """;

  private static final int PAGE = 128;

  private final Database database;

  /**
   * An audit log, named by its event's number, or a document.
   *
   * @param first the log index or revision of its first change
   */
  record Span(String name, long first) {
    private static Span of(ResultSet row) throws SQLException {
      return new Span(row.getString(1), row.getLong(2));
    }
  }

  /**
   * @param prefixes the name prefixes of the documents that produce changes
   */
  FeedIndex(ReadModel readModel, ShardRouter shards, List<String> prefixes) {
    this.database = readModel.addDatabase("feed");
    DocumentMirror documents = new DocumentMirror(shards.catalogue());
    for (String prefix : prefixes) {
      documents.addProjection(
          new DocumentProjection(
              prefix,
              "",
              (sql, id, _, document) ->
                  sql.update(
                      "INSERT INTO spans VALUES (?, ?, ?, ?, ?)",
                      sourceKey(document.workspace(), prefix),
                      document.name(),
                      DepartedChanges.KIND.matches(document.name())
                          ? DepartedChanges.entriesIn(document).getFirst().revision()
                          : ScanStore.firstRevision(document),
                      document.revision(),
                      id)));
    }
    database.addMirror(documents);
    database.addMirror(new AuditLogs(shards));
  }

  private static String sourceKey(String workspace, String prefix) {
    return workspace + " " + prefix;
  }

  /** A shard's audit logs that have changes at a log index or later. */
  Spans auditLogSpans(Shard shard, long index) {
    return new Spans(shard.name(), index);
  }

  /** The documents with a prefix that have changes at a revision or later. */
  Spans documentSpans(String workspace, String prefix, long revision) {
    return new Spans(sourceKey(workspace, prefix), revision);
  }

  /** Spans in the order of their first changes, read page by page. */
  final class Spans {
    private final String source;
    private final long from;
    private final Deque<Span> page = new ArrayDeque<>();
    private @Nullable Span lastRead;
    private boolean ended;

    private Spans(String source, long from) {
      this.source = source;
      this.from = from;
    }

    /** Takes the next one, unless it begins after a position; then, or at the end, null. */
    @Nullable Span takeUpTo(long position) {
      if (page.isEmpty() && !ended) {
        List<Span> spans = database.query(this::readPage);
        page.addAll(spans);
        lastRead = page.peekLast();
        ended = spans.size() < PAGE;
      }
      return page.isEmpty() || page.getFirst().first > position ? null : page.removeFirst();
    }

    /** A recent cursor has few spans, found by their ends. An old one is walked from the start. */
    private List<Span> readPage(Sql sql) throws SQLException {
      if (lastRead == null) {
        List<Span> recentSpans =
            sql.list(
                "SELECT name, first FROM spans INDEXED BY by_last"
                    + " WHERE source = ? AND last >= ? LIMIT ?",
                Span::of,
                source,
                from,
                PAGE);
        if (recentSpans.size() < PAGE) {
          return recentSpans.stream().sorted(Comparator.comparingLong(Span::first)).toList();
        }
      }
      Span after = Objects.requireNonNullElse(lastRead, new Span("", -1));
      return sql.list(
          """
          SELECT name, first FROM spans INDEXED BY by_first
          WHERE source = ? AND (first, name) > (?, ?) AND last >= ? ORDER BY first, name LIMIT ?
          """,
          Span::of,
          source,
          after.first,
          after.name,
          from,
          PAGE);
    }
  }

  /** Follows the ends of the audit logs. */
  private static final class AuditLogs implements Mirror {
    private final ShardRouter shards;
    private final Map<Shard, Long> seenIndexes = new HashMap<>();

    AuditLogs(ShardRouter shards) {
      this.shards = shards;
    }

    @Override
    public String schema() {
      return SCHEMA;
    }

    @Override
    public void reset() {
      seenIndexes.clear();
    }

    @Override
    public void catchUp(Sql sql) throws SQLException {
      for (Shard shard : shards.eventShards()) {
        long index = shard.read(ShardView::index);
        long seenIndex = Math.min(index, seenIndexes.getOrDefault(shard, 0L));
        for (LastChange change : shard.audit().changedSince(seenIndex + 1)) {
          updateSpan(sql, shard, change);
        }
        seenIndexes.put(shard, index);
      }
    }

    /** The stored index is monotonic, because a replica lags behind it during log replay. */
    private static void updateSpan(Sql sql, Shard shard, LastChange change) throws SQLException {
      String event = Integer.toString(change.event());
      long last =
          sql.queryLong(
              "SELECT last FROM spans WHERE source = ? AND name = ?", shard.name(), event);
      if (last == 0) {
        sql.update(
            "INSERT INTO spans VALUES (?, ?, ?, ?, NULL)",
            shard.name(),
            event,
            firstIndex(shard, change.event()),
            change.index());
      } else if (last < change.index()) {
        sql.update(
            "UPDATE spans SET last = ? WHERE source = ? AND name = ?",
            change.index(),
            shard.name(),
            event);
      }
    }

    /** A damaged audit log is reported to those who read it, and must not stop the index. */
    private static long firstIndex(Shard shard, int event) {
      try {
        List<AuditRecord> records =
            shard.audit().read(AuditQuery.afterIndex(event, 0, 1)).records();
        return records.isEmpty() ? 0 : records.getFirst().index();
      } catch (AuditDamagedException | UncheckedIOException _) {
        return 0;
      }
    }
  }
}
