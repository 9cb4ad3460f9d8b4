package io.seatkeeper.server.charts.seatlist;

import io.seatkeeper.server.charts.drawing.ImportErrors;
import io.seatkeeper.server.sheets.values.SeatListColumnMapping;
import io.seatkeeper.server.sheets.values.SeatListColumnMapping.Column;
import io.seatkeeper.server.sheets.values.SheetRow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Assigns the seats of a list to sections. Without a section column, each section's name may be on
 * its own line above its seats.
 */
final class SeatListSectionAssigner {
  /** Sections called by a letter or two may be called A and a. */
  private static final int MAX_LETTER_LENGTH = 2;

  private final Set<String> sections = new LinkedHashSet<>();
  private final List<SheetRow> headings = new ArrayList<>();
  private String current = "";

  /** Sections as they are written first, by their small letters: Stalls and STALLS are one. */
  private final Map<String, String> spellings = new HashMap<>();

  private String written = "";
  private String spelled = "";

  /** Begins with the line above the headers, if there are more such lines between the seats. */
  SeatListSectionAssigner(List<SheetRow> lines, SeatListHeaderRow row) {
    List<SheetRow> rowsAbove =
        lines.subList(0, Math.max(0, row.header())).stream()
            .filter(sheetRow -> !sheetRow.isEmpty())
            .toList();
    boolean isFirst =
        !rowsAbove.isEmpty()
            && isHeading(rowsAbove.getLast(), row.columns())
            && lines.stream()
                .skip(row.header() + 1L)
                .limit(Math.max(0, lines.size() - row.header() - 2L))
                .anyMatch(sheetRow -> isHeading(sheetRow, row.columns()));
    current = isFirst ? textOf(rowsAbove.getLast()) : "";
  }

  private static boolean isHeading(SheetRow sheetRow, SeatListColumnMapping columns) {
    return !columns.has(Column.SECTION)
        && sheetRow.filledCellCount() == 1
        && Character.isLetter(textOf(sheetRow).codePointAt(0))
        && !sheetRow.isTotal();
  }

  private static String textOf(SheetRow sheetRow) {
    return sheetRow.cells().stream().filter(cell -> !cell.isEmpty()).findFirst().orElse("");
  }

  /** Takes a line without a seat; false when it is no heading. */
  boolean acceptHeading(SheetRow sheetRow, SeatListColumnMapping columns) {
    boolean isHeading = isHeading(sheetRow, columns);
    if (isHeading) {
      headings.add(sheetRow);
      current = textOf(sheetRow);
    }
    return isHeading;
  }

  String section(SheetRow sheetRow, SeatListColumnMapping columns) {
    if (columns.has(Column.SECTION)) {
      String name = columns.cell(sheetRow, Column.SECTION);
      if (!name.equals(written)) {
        written = name;
        spelled =
            name.length() <= MAX_LETTER_LENGTH
                ? name
                : spellings.computeIfAbsent(name.toLowerCase(Locale.ROOT), _ -> name);
      }
      return spelled;
    }
    if (current.isEmpty()) {
      return "";
    }
    sections.add(current);
    return current;
  }

  /** Lines that look like headings, and have no seats below them. */
  List<SheetRow> unusedHeadings() {
    return headings.stream().filter(sheetRow -> !sections.contains(textOf(sheetRow))).toList();
  }

  void reportSections(ImportErrors errors) {
    if (!sections.isEmpty()) {
      errors.addNote(
          "These lines appear alone above seats and were read as sections: "
              + String.join(", ", sections)
              + ".");
    }
  }
}
