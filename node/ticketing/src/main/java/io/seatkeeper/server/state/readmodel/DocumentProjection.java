package io.seatkeeper.server.state.readmodel;

import io.seatkeeper.core.state.StoredDocument;
import java.sql.SQLException;

/**
 * A feature's tables about one kind of document. Rows that reference {@code documents} with {@code
 * ON DELETE CASCADE} are removed whenever their document changes.
 *
 * @param prefix the prefix of the documents' names
 */
public record DocumentProjection(String prefix, String schema, Writer writer) {
  /** Derives rows from documents. */
  @FunctionalInterface
  public interface Writer {
    /**
     * Adds the rows for a document.
     *
     * @param id of its row in the table of documents
     * @param name the document's name without the prefix
     */
    void insert(Sql sql, long id, String name, StoredDocument document) throws SQLException;
  }
}
