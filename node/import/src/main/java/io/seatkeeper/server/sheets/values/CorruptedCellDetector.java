package io.seatkeeper.server.sheets.values;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Detects cells in which a spreadsheet replaced the typed value with a date or an error. */
public final class CorruptedCellDetector {
  /** As in {@code #REF!}, {@code #N/A} or {@code #NAME?}. */
  private static final Pattern FAILED = Pattern.compile("#[\\p{Lu}/0]{2,12}[!?]?");

  private CorruptedCellDetector() {}

  /**
   * Returns an error message if a cell has a date or a formula error instead of a name, else null.
   *
   * @param noun the column's name in the message
   * @param hasRanges whether the column has texts such as 1-12, which CSV then has as dates
   */
  public static @Nullable String describeCorruption(String cell, String noun, boolean hasRanges) {
    if (DateCorruptedRange.isWorkbookDate(cell)
        || (hasRanges && DateCorruptedRange.looksLikeDate(cell))) {
      return "The spreadsheet has turned this line's "
          + noun
          + " into a date, as it does with values such as 1-2. Format the column as text and enter"
          + " the value again.";
    }
    return cell.startsWith("#") && FAILED.matcher(cell).matches()
        ? "The "
            + noun
            + " in this line is a formula that has failed. Correct it, or enter its result."
        : null;
  }
}
