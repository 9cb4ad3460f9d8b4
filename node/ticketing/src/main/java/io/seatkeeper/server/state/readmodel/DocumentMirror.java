package io.seatkeeper.server.state.readmodel;

import io.seatkeeper.core.command.ArchiveCommand;
import io.seatkeeper.core.command.ArchiveCommand.ArchiveDocuments;
import io.seatkeeper.core.log.ChangeJournal.Changes;
import io.seatkeeper.core.log.ChangeJournal.Cursor;
import io.seatkeeper.core.state.Archive;
import io.seatkeeper.core.state.ArchivedDocuments;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.ShardView.DocumentKey;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.ArchiveDamagedException;
import io.seatkeeper.replication.Shard;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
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
        archive INTEGER, UNIQUE (workspace, name));
      CREATE INDEX by_archive ON documents (archive);
      """;

  /** In the column {@code archive}, which otherwise has the archive's content hash. */
  private static final long IN_MEMORY = 0;

  private final Shard catalogue;
  private final Set<DocumentKey> unreadable = new HashSet<>();
  private final Set<ArchivedDocuments> unlisted = new HashSet<>();
  private final List<DocumentProjection> projections = new CopyOnWriteArrayList<>();
  private @Nullable Cursor cursor;

  public DocumentMirror(Shard catalogue) {
    this.catalogue = catalogue;
  }

  /** Adds a kind. Call it before the first query. */
  public void addProjection(DocumentProjection projection) {
    projections.add(projection);
  }

  /** Returns the documents with a prefix in all workspaces, except archived ones. */
  public static List<StoredDocument> listResident(Shard catalogue, String prefix) {
    return catalogue.read(view ->
        view.workspaces().stream()
            .flatMap(workspace ->
                view.indexes().residentDocuments(workspace.workspace(), prefix).stream())
            .toList());
  }

  @Override
  public String schema() {
    return SCHEMA
        + projections.stream()
            .map(projection -> "-- " + projection.prefix() + "\n" + projection.schema())
            .collect(Collectors.joining());
  }

  @Override
  public void reset() {
    cursor = null;
  }

  @Override
  public void catchUp(Sql sql) throws SQLException {
    Changes<DocumentKey> changes = catalogue.read(view -> view.indexes().changedDocuments(cursor));
    List<DocumentKey> dirtyKeys = changes.keys();
    Set<DocumentKey> keys = dirtyKeys == null ? findStaleKeys(sql) : new LinkedHashSet<>(dirtyKeys);
    keys.addAll(unreadable);
    unreadable.clear();
    for (DocumentKey key : keys) {
      update(sql, key);
    }
    for (ArchivedDocuments archive : List.copyOf(unlisted)) {
      indexArchive(sql, archive);
    }
    cursor = changes.next();
  }

  /** Archives are compared by hash and count, so that a start opens none of them. */
  private Set<DocumentKey> findStaleKeys(Sql sql) throws SQLException {
    Map<DocumentKey, Long> revisions = new HashMap<>();
    for (DocumentProjection projection : projections) {
      listResident(catalogue, projection.prefix())
          .forEach(document -> revisions.put(DocumentKey.of(document), document.revision()));
    }
    Map<Long, ArchivedDocuments> archives = catalogue.read(this::archivesByHash);
    List<Long> compared = new ArrayList<>(List.of(IN_MEMORY));
    sql.scan(
        "SELECT archive, count(*) FROM documents WHERE archive != 0 GROUP BY archive",
        row -> {
          ArchivedDocuments archive = archives.get(row.getLong(1));
          if (archive != null && row.getInt(2) == countMirrored(archive)) {
            archives.remove(archive.contentHash());
          } else {
            compared.add(row.getLong(1));
          }
          return true;
        });
    unlisted.addAll(archives.values());
    Set<DocumentKey> keys = new TreeSet<>();
    for (long archive : compared) {
      sql.scan(
          "SELECT workspace, name, revision FROM documents WHERE archive = ?",
          row -> {
            DocumentKey key = new DocumentKey(row.getString(1), row.getString(2));
            if (archive != IN_MEMORY || !revisions.remove(key, row.getLong(3))) {
              keys.add(key);
            }
            return true;
          },
          archive);
    }
    keys.addAll(revisions.keySet());
    return keys;
  }

  private Map<Long, ArchivedDocuments> archivesByHash(ShardView view) {
    Map<Long, ArchivedDocuments> archives = new HashMap<>();
    for (WorkspaceView workspace : view.workspaces()) {
      for (DocumentProjection projection : projections) {
        view.indexes()
            .documentArchives(workspace.workspace(), projection.prefix())
            .forEach(archive -> archives.put(archive.contentHash(), archive));
      }
    }
    return archives;
  }

  private int countMirrored(ArchivedDocuments archive) {
    return projections.stream()
        .mapToInt(projection -> archive.documentsIn(projection.prefix()))
        .sum();
  }

  /** A damaged archive must not stop the others. It is tried again at the next call. */
  private void indexArchive(Sql sql, ArchivedDocuments archive) throws SQLException {
    try {
      for (DocumentProjection projection : projections) {
        String name = projection.prefix() + archive.subject();
        for (StoredDocument document :
            catalogue.read(view -> view.documentWithParts(archive.workspace(), name))) {
          update(sql, DocumentKey.of(document));
        }
      }
      unlisted.remove(archive);
    } catch (ArchiveDamagedException _) {
      // The store has reported it.
    }
  }

  private void update(Sql sql, DocumentKey key) throws SQLException {
    for (DocumentProjection projection : projections) {
      try {
        if (key.name().startsWith(projection.prefix())) {
          update(sql, key, projection);
        }
      } catch (ArchiveDamagedException _) {
        unreadable.add(key);
      }
    }
  }

  private record DocumentLocation(@Nullable StoredDocument document, long archive) {
    static DocumentLocation of(ShardView view, DocumentKey key) {
      String subject = ArchiveDocuments.subjectOf(key.name());
      Archive archive =
          view.indexes().residentDocument(key.workspace(), key.name()) == null
              ? view.indexes().archive(ArchiveCommand.nameOfDocuments(key.workspace(), subject))
              : null;
      return new DocumentLocation(
          view.document(key.workspace(), key.name()),
          archive == null ? IN_MEMORY : archive.contentHash());
    }
  }

  private void update(Sql sql, DocumentKey key, DocumentProjection projection) throws SQLException {
    DocumentLocation location = catalogue.read(view -> DocumentLocation.of(view, key));
    StoredDocument document = location.document;
    sql.update(
        "DELETE FROM documents WHERE workspace = ? AND name = ?", key.workspace(), key.name());
    if (document != null) {
      long id =
          sql.insert(
              "INSERT INTO documents VALUES (NULL, ?, ?, ?, ?)",
              key.workspace(),
              key.name(),
              document.revision(),
              location.archive);
      String name = key.name().substring(projection.prefix().length());
      projection.writer().insert(sql, id, name, document);
    }
  }
}
