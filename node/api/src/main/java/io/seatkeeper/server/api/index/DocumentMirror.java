package io.seatkeeper.server.api.index;

import io.seatkeeper.core.log.ChangeJournal.Changes;
import io.seatkeeper.core.log.ChangeJournal.Cursor;
import io.seatkeeper.core.state.ShardView.DocumentKey;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.readmodel.Mirror;
import io.seatkeeper.server.readmodel.Sql;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Keeps the tables of some kinds of document up to date. */
public final class DocumentMirror implements Mirror {
  private static final String SCHEMA =
      """
      CREATE TABLE documents (
        id INTEGER PRIMARY KEY, workspace TEXT, name TEXT, revision INTEGER,
        UNIQUE (workspace, name));
      """;

  private final Shard catalogue;
  private final List<DocumentProjection> projections = new CopyOnWriteArrayList<>();
  private @Nullable Cursor cursor;

  public DocumentMirror(Shard catalogue) {
    this.catalogue = catalogue;
  }

  /** Adds a kind. Call it before the first query. */
  public void add(DocumentProjection projection) {
    projections.add(projection);
  }

  /** The documents of a folder in every workspace. */
  public static List<StoredDocument> list(Shard catalogue, String folder) {
    return catalogue.read(
        view ->
            view.workspaces().stream()
                .flatMap(each -> view.papers(each.workspace(), folder).stream())
                .toList());
  }

  @Override
  public String schema() {
    return SCHEMA
        + projections.stream()
            .map(each -> "-- " + each.folder() + "\n" + each.schema())
            .collect(Collectors.joining());
  }

  @Override
  public void reset() {
    cursor = null;
  }

  @Override
  public void catchUp(Sql sql) throws SQLException {
    Changes<DocumentKey> changes = catalogue.read(view -> view.indexes().changedDocuments(cursor));
    List<DocumentKey> changed = changes.keys();
    for (DocumentKey key : changed == null ? differences(sql) : new LinkedHashSet<>(changed)) {
      for (DocumentProjection projection : projections) {
        if (key.name().startsWith(projection.folder())) {
          update(sql, key, projection);
        }
      }
    }
    cursor = changes.next();
  }

  private Set<DocumentKey> differences(Sql sql) throws SQLException {
    Map<DocumentKey, Long> revisions = new HashMap<>();
    for (DocumentProjection projection : projections) {
      list(catalogue, projection.folder())
          .forEach(document -> revisions.put(DocumentKey.of(document), document.revision()));
    }
    Set<DocumentKey> keys = new TreeSet<>();
    sql.scan(
        "SELECT workspace, name, revision FROM documents",
        row -> {
          DocumentKey key = new DocumentKey(row.getString(1), row.getString(2));
          if (!revisions.remove(key, row.getLong(3))) {
            keys.add(key);
          }
          return true;
        });
    keys.addAll(revisions.keySet());
    return keys;
  }

  private void update(Sql sql, DocumentKey key, DocumentProjection projection) throws SQLException {
    StoredDocument document = catalogue.read(view -> view.paper(key.workspace(), key.name()));
    sql.update(
        "DELETE FROM documents WHERE workspace = ? AND name = ?", key.workspace(), key.name());
    if (document != null) {
      long id =
          sql.insert(
              "INSERT INTO documents VALUES (NULL, ?, ?, ?)",
              key.workspace(),
              key.name(),
              document.revision());
      String name = key.name().substring(projection.folder().length());
      projection.writer().insert(sql, id, name, document);
    }
  }
}
