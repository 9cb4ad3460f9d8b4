package io.seatkeeper.server.imports.columns;

import static io.seatkeeper.server.imports.columns.ImportColumnKind.ACTIVE;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.CANCELLED;

import io.seatkeeper.server.sheets.columns.CellWords;
import io.seatkeeper.server.sheets.columns.ValueShape;
import java.util.List;
import java.util.Set;

/**
 * Reads the words in the columns that decide whether a row is imported.
 *
 * @param ofCodes whether a used code counts as ended
 */
record StatusKeywords(ExportFormat format, boolean ofCodes) {

  RowStatus read(ImportColumnKind kind, String heading, String text) {
    if (text.isEmpty()) {
      return RowStatus.VALID;
    }
    if (kind == CANCELLED) {
      return readCancelled(text);
    }
    // A "maybe" makes an RSVP column a status, in which "no" still declines.
    if (CellWords.isYesOrNo(text)
        && (kind == ACTIVE || ImportColumnKind.of(heading, List.of(ACTIVE)) != null)) {
      return CellWords.isYes(text) ? RowStatus.VALID : RowStatus.ENDED;
    }
    if (isSymbol(text)) {
      return CellWords.isYes(text) ? RowStatus.VALID : RowStatus.UNKNOWN;
    }
    // A completed order is valid, but a completed code may be used up.
    if (ofCodes
        && Set.of("complete", "completed", "checkedin").contains(CellWords.normalise(text))) {
      return RowStatus.UNKNOWN;
    }
    return ofCodes && RowStatus.isUsedUp(text) ? RowStatus.ENDED : format.parseStatus(text);
  }

  /** Whether the parameter {@code unpaid} decides about a value in a status column. */
  boolean isUnpaidOrUnknown(String text) {
    return !isSymbol(text)
        && List.of(RowStatus.UNPAID, RowStatus.UNKNOWN).contains(format.parseStatus(text));
  }

  /** Whether more words or a sign may reverse a keyword, as in "Cancellation withdrawn". */
  static boolean isQualified(String text) {
    int last = text.lastIndexOf(' ');
    return (last > 0 && RowStatus.of(text.substring(0, last)) == RowStatus.ENDED)
        || (!CellWords.isYes(text)
            && text.codePoints()
                .anyMatch(codePoint -> Character.getType(codePoint) == Character.OTHER_SYMBOL));
  }

  private static RowStatus readCancelled(String text) {
    if (CellWords.isYesOrNo(text)) {
      return CellWords.isYes(text) ? RowStatus.ENDED : RowStatus.VALID;
    }
    RowStatus status = RowStatus.of(text);
    if (isSymbol(text) || status == RowStatus.UNPAID) {
      return RowStatus.UNKNOWN;
    }
    return status == RowStatus.UNKNOWN && isEvidence(text) ? RowStatus.ENDED : status;
  }

  /** A date or a number under a heading such as Cancelled or Used says that it happened. */
  static boolean isEvidence(String text) {
    return List.of(ValueShape.DATE, ValueShape.SMALL_NUMBER, ValueShape.AMOUNT)
        .contains(ValueShape.of(text));
  }

  static boolean isSymbol(String text) {
    return CellWords.normalise(text).isEmpty();
  }
}
