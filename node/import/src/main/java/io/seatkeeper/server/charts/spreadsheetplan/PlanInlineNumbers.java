package io.seatkeeper.server.charts.spreadsheetplan;

import io.seatkeeper.server.charts.spreadsheetplan.SpreadsheetSeatPlanRow.Cell;
import io.seatkeeper.server.charts.spreadsheetplan.SpreadsheetSeatPlanRow.Role;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reads the seat numbers that a plan of marks has in its rows, instead of above or below them. */
final class PlanInlineNumbers {
  private PlanInlineNumbers() {}

  /**
   * Numbers the marks between a first and a last number, if nearly all rows are drawn that way. In
   * {@code 1 x x x x 4} the numbers label the outer marks; in {@code 1 x x 4} they are seats.
   */
  static void numberEnclosedMarks(List<SpreadsheetSeatPlanRow> lines, PlanFindings findings) {
    List<SpreadsheetSeatPlanRow> rows = lines.stream().filter(line -> line.has(Role.MARK)).toList();
    for (boolean areSeats : List.of(false, true)) {
      Map<SpreadsheetSeatPlanRow, List<Cell>> numberedRows = new LinkedHashMap<>();
      for (SpreadsheetSeatPlanRow row : rows) {
        List<Cell> cells = numberEnclosedMarks(row.filled(), areSeats);
        if (cells != null) {
          numberedRows.put(row, cells);
        }
      }
      if (numberedRows.size() > 1 && 4 * numberedRows.size() >= 3 * rows.size()) {
        numberedRows.forEach((row, cells) -> {
          row.filled().clear();
          row.filled().addAll(cells);
          findings.addInferredSeats(row.number());
        });
        return;
      }
    }
  }

  /** Counts on from the number between a row's name and its marks, as in {@code A 101 x x x}. */
  static void numberFromFirst(
      List<SpreadsheetSeatPlanRow> lines, Set<Integer> headedColumns, PlanFindings findings) {
    List<SpreadsheetSeatPlanRow> rows = lines.stream().filter(line -> line.has(Role.MARK)).toList();
    if (rows.size() < 2
        || lines.stream()
            .anyMatch(line ->
                line.numberedCells().stream().filter(cell -> cell.role() != Role.MARK).count() > 1)
        || !rows.stream().allMatch(row -> startsWithNameAndNumber(row.filled(), headedColumns))) {
      return;
    }
    List<Integer> firsts = rows.stream().map(row -> row.filled().get(1).number()).toList();
    boolean areTotals =
        IntStream.range(0, rows.size()).allMatch(i -> firsts.get(i) == rows.get(i).seats().size());
    boolean areRowNumbers =
        IntStream.range(1, rows.size())
                .anyMatch(i -> Math.abs(firsts.get(i) - firsts.get(i - 1)) == 1)
            && firsts.stream().distinct().count() == rows.size();
    boolean repeatsName =
        IntStream.range(1, rows.size())
            .anyMatch(i -> nameOf(rows.get(i)).equals(nameOf(rows.get(i - 1))));
    if (areTotals || areRowNumbers || repeatsName) {
      return;
    }
    for (SpreadsheetSeatPlanRow row : rows) {
      int[] next = {row.filled().get(1).number()};
      row.setRole(1, Role.SKIPPED);
      row.filled()
          .replaceAll(cell ->
              cell.role() == Role.MARK
                  ? cell.labelledAs(Cell.of(0, Integer.toString(next[0]++)))
                  : cell);
      findings.addInferredSeats(row.number());
    }
  }

  private static String nameOf(SpreadsheetSeatPlanRow row) {
    return row.filled().getFirst().text();
  }

  private static boolean startsWithNameAndNumber(List<Cell> cells, Set<Integer> headedColumns) {
    return cells.size() > 2
        && PlanRowLabels.isNameInLetters(cells.getFirst(), "")
        && cells.get(1).role() != Role.MARK
        && cells.get(1).isPlainNumber()
        && !headedColumns.contains(cells.get(1).column())
        && cells.get(2).role() == Role.MARK;
  }

  /** Null unless each mark lies between two numbers that count it. */
  private static @Nullable List<Cell> numberEnclosedMarks(List<Cell> row, boolean areSeats) {
    List<Cell> cells = new ArrayList<>(row);
    int start = -1;
    for (int end = 0; end < row.size(); end++) {
      Cell last = row.get(end);
      if (last.role() == Role.MARK) {
        continue;
      }
      int marks = end - start - 1;
      if (marks > 0) {
        Cell first = start < 0 ? last : row.get(start);
        int steps = areSeats ? marks + 1 : marks - 1;
        int difference = last.number() - first.number();
        if (!first.isPlainNumber()
            || !last.isPlainNumber()
            || steps == 0
            || difference == 0
            || difference % steps != 0
            || Math.abs(difference / steps) > SpreadsheetSeatPlanRow.MAX_STEP) {
          return null;
        }
        for (int mark = 0; mark < marks; mark++) {
          int number = first.number() + (areSeats ? mark + 1 : mark) * (difference / steps);
          cells.set(
              start + 1 + mark,
              row.get(start + 1 + mark).labelledAs(Cell.of(0, Integer.toString(number))));
        }
        cells.set(start, first.withRole(areSeats ? Role.SEAT : Role.SKIPPED));
        cells.set(end, last.withRole(areSeats ? Role.SEAT : Role.SKIPPED));
      }
      start = end;
    }
    return row.getLast().role() == Role.MARK ? null : cells;
  }

  /** Makes seats of the numbers that stand among marks, or in a labelled row of their own. */
  static void markNumberedSeats(List<SpreadsheetSeatPlanRow> lines) {
    List<SpreadsheetSeatPlanRow> rows =
        lines.stream().filter(SpreadsheetSeatPlanRow::isRow).toList();
    Map<Integer, Integer> balance = MarkedSeatPlan.countMarksOverTexts(rows);
    Set<Integer> labelColumns = new HashSet<>();
    for (SpreadsheetSeatPlanRow row : rows) {
      row.cells(Role.ROW_LABEL).forEach(label -> labelColumns.add(label.column()));
      List<Cell> cells = row.filled();
      for (int i = 0; i < cells.size(); i++) {
        Cell cell = cells.get(i);
        boolean touchesSeat =
            (i > 0 && cells.get(i - 1).isSeat() && cells.get(i - 1).touches(cell))
                || (i + 1 < cells.size()
                    && cells.get(i + 1).isSeat()
                    && cells.get(i + 1).touches(cell));
        boolean isAmongSeats = !cell.isPlainNumber() || balance.getOrDefault(cell.column(), 0) >= 0;
        if (cell.role() == Role.TEXT && cell.isNumbered() && touchesSeat && isAmongSeats) {
          row.setRole(i, Role.SEAT);
        }
      }
    }
    for (SpreadsheetSeatPlanRow line : lines) {
      Cell label = line.isRow() ? null : findRowLabel(line, labelColumns);
      if (label != null) {
        line.setRole(
            cell -> cell.text().equals(label.text()) && labelColumns.contains(cell.column()),
            Role.ROW_LABEL);
        line.setRole(
            cell ->
                cell.role() == Role.TEXT
                    && cell.isNumbered()
                    && balance.getOrDefault(cell.column(), 0) >= 0,
            Role.SEAT);
      }
    }
  }

  /** Returns the row label in a line of numbers; null for a ruler, which has a caption at most. */
  private static @Nullable Cell findRowLabel(
      SpreadsheetSeatPlanRow line, Set<Integer> labelColumns) {
    List<Cell> numbers = line.numberedCells();
    if (numbers.size() < 2) {
      return null;
    }
    Cell first = line.filled().getFirst();
    boolean isLabel =
        first.isNumbered()
            ? numbers.size() > 2
                && first.number() > 0
                && 2 * numbers.get(1).number() != first.number() + numbers.get(2).number()
                && !first.continues(numbers.get(1))
            : PlanRowLabels.isNameInLetters(first, "");
    return isLabel && labelColumns.contains(first.column()) ? first : null;
  }
}
