package io.seatkeeper.server.charts;

import io.seatkeeper.server.cells.ListColumns;
import io.seatkeeper.server.cells.ListColumns.Column;
import io.seatkeeper.server.cells.SheetLine;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Which section a seat of a list belongs to. Where no column has that, each section may stand alone
 * in a line above its seats.
 */
final class ListSections {
  /** Sections called by a letter or two may be called A and a. */
  private static final int LONGEST_LETTER = 2;

  private final Set<String> sections = new LinkedHashSet<>();
  private final List<SheetLine> taken = new ArrayList<>();
  private String current = "";

  /** Sections as they are written first, by their small letters: Stalls and STALLS are one. */
  private final Map<String, String> spellings = new HashMap<>();

  private String written = "";
  private String spelled = "";

  /** Begins with the line above the headers, if there are more such lines between the seats. */
  ListSections(List<SheetLine> lines, ListHead head) {
    List<SheetLine> above =
        lines.subList(0, Math.max(0, head.header())).stream()
            .filter(line -> !line.isEmpty())
            .toList();
    boolean isFirst =
        !above.isEmpty()
            && isHeading(above.getLast(), head.columns())
            && lines.stream()
                .skip(head.header() + 1L)
                .limit(Math.max(0, lines.size() - head.header() - 2L))
                .anyMatch(line -> isHeading(line, head.columns()));
    current = isFirst ? textOf(above.getLast()) : "";
  }

  private static boolean isHeading(SheetLine line, ListColumns columns) {
    return !columns.has(Column.SECTION)
        && line.filled() == 1
        && Character.isLetter(textOf(line).codePointAt(0))
        && !line.isTotal();
  }

  private static String textOf(SheetLine line) {
    return line.cells().stream().filter(cell -> !cell.isEmpty()).findFirst().orElse("");
  }

  /** Takes a line without a seat; false when it is no heading. */
  boolean take(SheetLine line, ListColumns columns) {
    boolean isHeading = isHeading(line, columns);
    if (isHeading) {
      taken.add(line);
      current = textOf(line);
    }
    return isHeading;
  }

  /** The section of a seat. */
  String section(SheetLine line, ListColumns columns) {
    if (columns.has(Column.SECTION)) {
      String name = columns.cell(line, Column.SECTION);
      if (!name.equals(written)) {
        written = name;
        spelled =
            name.length() <= LONGEST_LETTER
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
  List<SheetLine> unused() {
    return taken.stream().filter(line -> !sections.contains(textOf(line))).toList();
  }

  /** Tells which sections were found. */
  void note(Faults faults) {
    if (!sections.isEmpty()) {
      faults.note(
          "These lines stand alone above seats, and were taken for sections: "
              + String.join(", ", sections)
              + ".");
    }
  }
}
