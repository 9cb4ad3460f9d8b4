package io.seatkeeper.server.imports.columns;

import io.seatkeeper.server.sheets.columns.ValueShape;
import io.seatkeeper.server.sheets.values.SheetRow;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the header row of a list of guests or codes. */
final class ListHeadings {
  /** A title and some remarks may stand above the headers. */
  static final int MAX_ROWS = 30;

  private ListHeadings() {}

  /** The row that names the most columns; -1 for none. A title may name one, too. */
  static int findNamed(List<SheetRow> sheet, ListForm form) {
    int header = -1;
    int max = 0;
    long widestAbove = 0;
    for (int i = 0; i < Math.min(MAX_ROWS, sheet.size()); i++) {
      SheetRow row = sheet.get(i);
      Set<ImportColumnKind> kinds = kindsOf(row, form);
      // Below unknown headers, a guest's row may contain a word such as Member.
      boolean isGuest =
          kinds.size() < 3 && widestAbove >= Math.max(2, row.filledCellCount()) && isData(sheet, i);
      if (kinds.size() > max && !isGuest && form.needed().stream().anyMatch(kinds::contains)) {
        header = i;
        max = kinds.size();
      }
      widestAbove = Math.max(widestAbove, row.filledCellCount());
    }
    return header;
  }

  private static Set<ImportColumnKind> kindsOf(SheetRow row, ListForm form) {
    return row.cells().stream()
        .flatMap(cell -> Stream.ofNullable(ImportColumnKind.of(cell, form.supported())))
        .collect(Collectors.toSet());
  }

  /** Finds headers in unknown words, below any title; -1 for none. */
  static int guess(List<SheetRow> sheet) {
    int width = sheet.stream().limit(MAX_ROWS).mapToInt(SheetRow::width).max().orElse(0);
    int first =
        IntStream.range(0, Math.min(MAX_ROWS, sheet.size()))
            .filter(i -> width < 3 || sheet.get(i).filledCellCount() > 1)
            .findFirst()
            .orElse(0);
    return isData(sheet, first) ? -1 : first;
  }

  /** Whether a row has an address, a number or a date, or shares a value with the next rows. */
  private static boolean isData(List<SheetRow> sheet, int at) {
    SheetRow row = sheet.get(at);
    List<SheetRow> rowsBelow =
        sheet.stream()
            .skip(at + 1L)
            .limit(MAX_ROWS)
            .filter(other -> !other.cells().equals(row.cells()))
            .toList();
    return IntStream.range(0, row.width())
            .filter(column -> !row.cell(column).isEmpty())
            .anyMatch(column ->
                rowsBelow.stream()
                    .anyMatch(other -> areAlike(row.cell(column), other.cell(column))))
        || (rowsBelow.isEmpty() && row.cells().stream().anyMatch(ListHeadings::hasDigitOrAt))
        || row.cells().stream().anyMatch(cell -> ValueShape.of(cell) == ValueShape.CONTACT);
  }

  private static boolean areAlike(String first, String other) {
    return first.equals(other)
        || (hasDigitOrAt(first)
            && hasDigitOrAt(other)
            && ValueShape.of(first) == ValueShape.of(other));
  }

  private static boolean hasDigitOrAt(String cell) {
    return cell.chars().anyMatch(letter -> letter == '@' || Character.isDigit(letter));
  }
}
