package io.seatkeeper.server.charts.spreadsheetplan;

import io.seatkeeper.server.charts.spreadsheetplan.SpreadsheetSeatPlanRow.Cell;
import io.seatkeeper.server.charts.spreadsheetplan.SpreadsheetSeatPlanRow.Role;
import io.seatkeeper.server.sheets.values.SeatListColumnMapping;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Finds the columns of a plan that have prices or seat counts instead of seats. */
final class PlanSideColumns {
  private static final int MIN_NUMBERS = 4;

  private PlanSideColumns() {}

  /** The columns whose heading announces prices, categories or seat counts. */
  static Set<Integer> findHeaded(List<SpreadsheetSeatPlanRow> lines) {
    Set<Integer> headedColumns = new HashSet<>();
    for (SpreadsheetSeatPlanRow line : lines) {
      if (!line.has(Role.MARK) && (line.numberedCells().isEmpty() || !line.isRow())) {
        line.filled().stream()
            .filter(cell -> PlanWords.isSideHeading(cell.text()) && !isSectionName(line, cell))
            .forEach(cell -> headedColumns.add(cell.column()));
      }
    }
    return headedColumns;
  }

  /** Alone at the start of a line, even Total names a section. */
  private static boolean isSectionName(SpreadsheetSeatPlanRow line, Cell cell) {
    return cell.column() == 0
        && line.filled().size() == 1
        && SeatListColumnMapping.meaningOf(cell.text()) == null
        && cell.text().length() > 1;
  }

  /**
   * Skips and reports such columns, with their headings.
   *
   * @param hasTotals whether last numbers that may be seats or totals are totals
   */
  static void skip(
      List<SpreadsheetSeatPlanRow> lines,
      Set<Integer> headedColumns,
      boolean hasTotals,
      PlanFindings findings) {
    List<SpreadsheetSeatPlanRow> rows =
        lines.stream().filter(SpreadsheetSeatPlanRow::isRow).toList();
    Set<Integer> margins = findStrayColumns(rows, headedColumns);
    Set<Integer> reportedColumns = new TreeSet<>(margins);
    for (SpreadsheetSeatPlanRow row : rows) {
      if (!row.has(Role.MARK)) {
        row.setRole(
            cell ->
                cell.role() == Role.SEAT && cell.isPlainNumber() && margins.contains(cell.column()),
            Role.SKIPPED);
      }
    }
    for (SpreadsheetSeatPlanRow row : PlanRowTotals.find(rows, hasTotals, findings)) {
      Cell total = row.seats().getLast();
      row.setRole(total::equals, Role.SKIPPED);
      reportedColumns.add(total.column());
    }
    int lastSeatColumn = 0;
    for (SpreadsheetSeatPlanRow row : rows) {
      for (Cell cell : row.filled()) {
        lastSeatColumn = cell.isSeat() ? Math.max(lastSeatColumn, cell.column()) : lastSeatColumn;
        if (cell.role() == Role.TEXT && cell.isPlainNumber()) {
          margins.add(cell.column());
          reportedColumns.add(cell.column());
        }
      }
      row.setRole(cell -> cell.role() == Role.TEXT && cell.isPlainNumber(), Role.SKIPPED);
    }
    reportedColumns.forEach(column -> findings.addUnreadNumbers("column " + (column + 1)));
    for (SpreadsheetSeatPlanRow line : lines) {
      if (!line.isRow()) {
        skipHeadings(line, margins, lastSeatColumn, findings);
      }
    }
  }

  /** In any language, a text above numbers to the right of all seats is their heading. */
  private static void skipHeadings(
      SpreadsheetSeatPlanRow line,
      Set<Integer> sideColumns,
      int lastSeatColumn,
      PlanFindings findings) {
    for (int i = 0; i < line.filled().size(); i++) {
      Cell cell = line.filled().get(i);
      if (cell.role() == Role.SKIPPED || !sideColumns.contains(cell.column())) {
        continue;
      }
      if (PlanWords.isSideHeading(cell.text()) && !isSectionName(line, cell)) {
        line.setRole(i, Role.SKIPPED);
      } else if (cell.column() > lastSeatColumn
          && !cell.isNumbered()
          && !PlanWords.isStage(cell.text())) {
        line.setRole(i, Role.SKIPPED);
        findings.addUnread(cell.text());
      }
    }
  }

  /** The numbers of one column. */
  private static final class Tally {
    private final Set<String> values = new HashSet<>();
    private int numbers;
    private int outOfSequence;
    private int alone;

    boolean isStray() {
      // Apart from all seats, a price or total continues them only by chance.
      boolean standsApart = alone == numbers && values.size() > 1;
      return numbers > 1
          && 4 * outOfSequence >= (standsApart ? 1 : 3) * numbers
          && outOfSequence > 1;
    }
  }

  /** The columns whose numbers do not continue the seats. */
  private static Set<Integer> findStrayColumns(
      List<SpreadsheetSeatPlanRow> rows, Set<Integer> headedColumns) {
    Map<Integer, Tally> tallies = new HashMap<>();
    for (SpreadsheetSeatPlanRow row : rows) {
      if (!row.has(Role.MARK) && row.numberedCells().size() >= MIN_NUMBERS) {
        tally(row.cells(Role.SEAT), tallies);
      }
    }
    Set<Integer> strayColumns = new HashSet<>();
    tallies.forEach((column, tally) -> {
      boolean named =
          headedColumns.contains(column)
              && (tally.outOfSequence > 0 || !tallies.containsKey(column + 1));
      if (named || tally.isStray()) {
        strayColumns.add(column);
      }
    });
    return strayColumns;
  }

  /** A number is out of sequence if it continues no seat, or stands alone and repeats one. */
  private static void tally(List<Cell> numbers, Map<Integer, Tally> tallies) {
    Map<String, Long> uses =
        numbers.stream().collect(Collectors.groupingBy(Cell::text, Collectors.counting()));
    for (int i = 0; i < numbers.size(); i++) {
      Cell cell = numbers.get(i);
      List<Cell> around = numbers.subList(Math.max(0, i - 1), Math.min(numbers.size(), i + 2));
      boolean isAlone = around.stream().noneMatch(cell::touches);
      boolean continues =
          around.stream().anyMatch(cell::continues)
              && !(isAlone && uses.getOrDefault(cell.text(), 0L) > 1);
      Tally tally = tallies.computeIfAbsent(cell.column(), _ -> new Tally());
      tally.values.add(cell.text());
      tally.numbers++;
      tally.outOfSequence += cell.isPlainNumber() && !continues ? 1 : 0;
      tally.alone += isAlone && i >= numbers.size() - 2 ? 1 : 0;
    }
  }
}
