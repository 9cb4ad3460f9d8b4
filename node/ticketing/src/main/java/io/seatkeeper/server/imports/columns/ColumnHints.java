package io.seatkeeper.server.imports.columns;

import io.seatkeeper.server.sheets.columns.ColumnProfile;
import io.seatkeeper.server.sheets.columns.ColumnReview;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Proposes meanings that are particular to guests or to codes. */
public interface ColumnHints {
  /** The lowest score of a column that looks essential. */
  int LIKELY = 4;

  /**
   * The likely kind of an unread column; null for none.
   *
   * @param knownKinds the kinds of the other columns
   */
  @Nullable ImportColumnKind propose(ColumnProfile column, Set<ImportColumnKind> knownKinds);

  /** Scores a column as a candidate for the first required field; higher is more likely. */
  int scoreAsEssential(ColumnProfile column);

  /** Proposes the unread columns that name a place together, before any is judged by itself. */
  default void reviewPlaces(ColumnReview review) {}

  /** Adds doubts about columns whose heading is known. */
  default void reviewRead(ColumnReview review) {}

  /** Whether a word such as None names a place or a ticket type of the event. */
  default boolean isLabel(ImportColumnKind kind, String word) {
    return false;
  }
}
