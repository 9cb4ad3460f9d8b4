package io.seatkeeper.server.sheets.columns;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The keywords of one kind of list. They propose answers, and can add a question. */
public interface ColumnVocabulary {
  /** The meaning of a column whose rows are left out where its value means no. */
  String STATUS = "status";

  /** A short name for the kind of list, under which its answers are remembered. */
  String name();

  /**
   * The likely meaning of a column that is not read; empty for none. Any other result raises a
   * question.
   *
   * @param meanings those of all columns so far
   */
  String proposeMeaning(ColumnProfile column, List<String> meanings);

  /** Whether the values of a column with this meaning can be answered with yes or no. */
  boolean canHaveYesOrNo(String meaning);

  /** Whether they are in this column; some meanings also take numbers. */
  boolean hasYesOrNo(String meaning, ColumnProfile column);

  /**
   * Reads a value of such a column by its keyword.
   *
   * @param text empty for an empty cell
   * @return null if a person must decide
   */
  @Nullable Boolean readKeyword(String meaning, ColumnProfile column, String text);

  /** The likely answer for a value that a person must decide; null if its words give no hint. */
  default @Nullable Boolean proposeAnswer(String meaning, ColumnProfile column, String text) {
    return CellWords.yesOrNo(text);
  }

  /** Whether a value says that its row does not count, in whichever column it stands. */
  default boolean isWarning(String text) {
    return false;
  }

  /** Whether a column that has the same value in all rows may say that none of them counts. */
  default boolean warnsOfAllRows(ColumnProfile column) {
    return column.isConstant() && column.allMatch(this::isWarning);
  }

  /** Removes the parts of a remembered answer that another parameter of the request overrules. */
  default ColumnAnswer withoutOverruled(ColumnAnswer remembered, ColumnProfile column) {
    return remembered;
  }
}
