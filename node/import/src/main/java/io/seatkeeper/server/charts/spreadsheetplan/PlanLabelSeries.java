package io.seatkeeper.server.charts.spreadsheetplan;

import io.seatkeeper.server.charts.spreadsheetplan.SpreadsheetSeatPlanRow.Cell;
import io.seatkeeper.server.charts.spreadsheetplan.SpreadsheetSeatPlanRow.Role;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the row labels that count down a plan: in one column, or along the ends of rows of unequal
 * length. Unlike seats, they do not continue the numbers beside them; unlike prices, they do not
 * repeat; and unlike totals, they do not equal the number of seats before them.
 */
final class PlanLabelSeries {
  /**
   * A cell that may be a label.
   *
   * @param at its index among the line's filled cells
   * @param band equal for rows without a heading between them
   * @param fits whether it could be a seat of its row
   * @param hasRival whether its row has a name in letters
   */
  private record Candidate(
      SpreadsheetSeatPlanRow row,
      int at,
      Cell cell,
      int band,
      boolean fits,
      boolean isTotal,
      boolean hasRival) {}

  private final Set<Integer> excludedColumns;

  private PlanLabelSeries(Set<Integer> excludedColumns) {
    this.excludedColumns = excludedColumns;
  }

  /**
   * Gives such labels their role.
   *
   * @param excludedColumns those whose heading says that they hold something else
   */
  static void mark(List<List<SpreadsheetSeatPlanRow>> bands, Set<Integer> excludedColumns) {
    PlanLabelSeries series = new PlanLabelSeries(excludedColumns);
    List<List<List<Candidate>>> byBand = new ArrayList<>();
    for (List<SpreadsheetSeatPlanRow> band : bands) {
      int index = byBand.size();
      byBand.add(band.stream().map(row -> series.candidatesOf(row, index)).toList());
    }
    List<List<Candidate>> rows = byBand.stream().flatMap(List::stream).toList();
    markSeries(rows);
    if (byBand.size() > 1) {
      // Sections may have their labels in different columns.
      byBand.forEach(PlanLabelSeries::markSeries);
    }
    markAscendingNumbers(rows);
    markCopies(rows);
  }

  /** A column that repeats each row's label holds labels, even if most would fit the seats. */
  private static void markCopies(List<List<Candidate>> rows) {
    // A ruler above the rows has no label to repeat.
    long labelledCount =
        rows.stream()
            .filter(row -> !row.isEmpty() && row.getFirst().row().has(Role.ROW_LABEL))
            .count();
    Map<Integer, List<Candidate>> columns = new TreeMap<>();
    for (List<Candidate> row : rows) {
      List<Cell> labels = row.isEmpty() ? List.of() : row.getFirst().row().cells(Role.ROW_LABEL);
      for (Candidate candidate : row) {
        if (!labels.isEmpty() && candidate.cell().text().equals(labels.getFirst().text())) {
          columns.computeIfAbsent(candidate.cell().column(), _ -> new ArrayList<>()).add(candidate);
        }
      }
    }
    columns.values().stream()
        .filter(copies -> copies.size() > 2 && copies.size() == labelledCount)
        .filter(copies -> !copies.stream().allMatch(Candidate::fits))
        .forEach(copies -> copies.forEach(PlanLabelSeries::accept));
  }

  private List<Candidate> candidatesOf(SpreadsheetSeatPlanRow row, int band) {
    List<Cell> cells = row.filled();
    String prefix = row.seatPrefix();
    boolean hasRival =
        !prefix.isEmpty()
            || cells.stream().anyMatch(cell -> PlanRowLabels.isNameInLetters(cell, prefix));
    boolean hasMarks = row.has(Role.MARK);
    List<Cell> numbers = row.cells(Role.SEAT);
    List<Candidate> candidates = new ArrayList<>();
    Set<String> textsBefore = new HashSet<>();
    Set<String> repeatedTexts = new HashSet<>();
    int numbersBefore = 0;
    int seatsBefore = 0;
    int seatsInBlock = 0;
    for (int i = 0; i < cells.size(); i++) {
      Cell cell = cells.get(i);
      boolean isName = PlanRowLabels.isNameInLetters(cell, prefix);
      boolean isSeat = cell.role() == Role.SEAT;
      boolean isLastOfNamedRow =
          hasRival && numbersBefore > 0 && numbersBefore == numbers.size() - 1;
      boolean fits =
          isSeat
              && !isName
              && (fitsSeats(numbers, numbersBefore)
                  || (isLastOfNamedRow && cell.continues(numbers.get(numbersBefore - 1))));
      boolean isNumber =
          cell.isNumbered()
              && (hasMarks ? cell.role() == Role.TEXT : isSeat)
              && (cell.isPlainNumber() || (!hasRival && !cell.accessible()));
      // Some seats do not fit, and a label may, as the first 2 in 6 4 2 2 1 does. So the count is a
      // range. A label repeats one number only; sections that count from 1 again repeat more.
      boolean mayCountLabel = seatsBefore < numbersBefore || repeatedTexts.size() == 1;
      int minCount = mayCountLabel ? seatsBefore - 1 : seatsBefore;
      boolean isCount =
          cell.number() >= minCount && cell.number() <= Math.max(seatsBefore, numbersBefore);
      boolean isTotal = isNumber && seatsBefore > 1 && (isCount || cell.number() == seatsInBlock);
      if (isName || (isNumber && !excludedColumns.contains(cell.column()))) {
        candidates.add(new Candidate(row, i, cell, band, fits, isTotal, hasRival && !isName));
      }
      boolean counts = fits || cell.role() == Role.MARK;
      if (isSeat) {
        numbersBefore++;
        if (!textsBefore.add(cell.text())) {
          repeatedTexts.add(cell.text());
        }
      }
      seatsBefore += counts ? 1 : 0;
      seatsInBlock = counts ? seatsInBlock + 1 : 0;
    }
    return candidates;
  }

  /** Whether a number continues the seats on its left or right. */
  private static boolean fitsSeats(List<Cell> numbers, int at) {
    Cell cell = numbers.get(at);
    for (int side = -1; side <= 1; side += 2) {
      Cell next = cellAt(numbers, at + side);
      Cell outerCell = cellAt(numbers, at + 2 * side);
      Cell innerCell = cellAt(numbers, at - side);
      if (next == null || !cell.continues(next)) {
        continue;
      }
      // In 2 3 3 4 5, the seats count on without the second 3; in 2 3 4 4 5, without the first 4.
      boolean isIntruder =
          innerCell != null && innerCell.text().equals(cell.text()) && isBetweenSeats(numbers, at);
      boolean isPair = cell.touches(next) && (outerCell == null || !next.touches(outerCell));
      boolean keepsStep = outerCell != null && haveEqualSteps(cell, next, outerCell);
      if (!isIntruder && (isPair || keepsStep || cell.number() == next.number())) {
        return true;
      }
    }
    return false;
  }

  /** Many venues have no seat 13, so 11 12 14 and 12 14 15 count evenly too. */
  private static boolean haveEqualSteps(Cell first, Cell second, Cell third) {
    return third.number() - second.number() == second.number() - first.number()
        || (first.touches(second)
            && without13(third) - without13(second) == without13(second) - without13(first));
  }

  private static int without13(Cell cell) {
    return cell.number() > 13 ? cell.number() - 1 : cell.number();
  }

  /** Whether the two numbers on each side of a number form one sequence without it. */
  private static boolean isBetweenSeats(List<Cell> numbers, int at) {
    if (at < 2 || at + 2 >= numbers.size()) {
      return false;
    }
    int step = numbers.get(at + 1).number() - numbers.get(at - 1).number();
    return numbers.get(at - 1).number() - numbers.get(at - 2).number() == step
        && numbers.get(at + 2).number() - numbers.get(at + 1).number() == step;
  }

  private static @Nullable Cell cellAt(List<Cell> cells, int at) {
    return at < 0 || at >= cells.size() ? null : cells.get(at);
  }

  private static void markSeries(List<List<Candidate>> rows) {
    Map<Integer, List<Candidate>> columns = new TreeMap<>();
    List<Candidate> firsts = new ArrayList<>();
    List<Candidate> lasts = new ArrayList<>();
    for (List<Candidate> row : rows) {
      row.forEach(
          item -> columns.computeIfAbsent(item.cell().column(), _ -> new ArrayList<>()).add(item));
      if (!row.isEmpty() && isOutermost(row.getFirst(), -1)) {
        firsts.add(row.getFirst());
      }
      if (!row.isEmpty() && isOutermost(row.getLast(), 1)) {
        lasts.add(row.getLast());
      }
    }
    for (List<Candidate> column : columns.values()) {
      if (isSeries(column)) {
        IntStream.range(0, column.size())
            .filter(i ->
                !column.get(i).fits()
                    || (!column.get(i).hasRival() && countSequenceNeighbours(column, i) > 0))
            .forEach(i -> accept(column.get(i)));
      }
    }
    for (List<Candidate> ends : List.of(firsts, lasts)) {
      if (isSeries(ends)) {
        IntStream.range(0, ends.size())
            .filter(i -> isLabelAtEnd(ends, i))
            .forEach(i -> accept(ends.get(i)));
      }
    }
  }

  /** Without a column to go by, a number that could be a seat must count on both sides. */
  private static boolean isLabelAtEnd(List<Candidate> ends, int at) {
    Candidate end = ends.get(at);
    int neighbours = countSequenceNeighbours(ends, at);
    // Between labels that share a column, a ruler's first number may happen to count.
    return end.fits()
        ? !end.hasRival()
            && neighbours > 1
            && ends.get(at - 1).band() == ends.get(at + 1).band()
            && ends.get(at - 1).cell().column() != ends.get(at + 1).cell().column()
        : neighbours > 0
            || (end.cell().isNumbered() && !end.hasRival() && end.row().seats().size() > 3);
  }

  private static boolean isOutermost(Candidate candidate, int side) {
    List<Cell> cells = candidate.row().filled();
    List<Cell> outerCells =
        side < 0
            ? cells.subList(0, candidate.at())
            : cells.subList(candidate.at() + 1, cells.size());
    return outerCells.stream().noneMatch(Cell::isSeat);
  }

  private static int countSequenceNeighbours(List<Candidate> series, int at) {
    return (at > 0 && isStep(series, at) ? 1 : 0)
        + (at + 1 < series.size() && isStep(series, at + 1) ? 1 : 0);
  }

  private static boolean isStep(List<Candidate> series, int at) {
    return PlanWords.areInSequence(series.get(at - 1).cell().text(), series.get(at).cell().text());
  }

  private static boolean isSeries(List<Candidate> series) {
    long fitCount = series.stream().filter(Candidate::fits).count();
    // Beside a row name, a number needs more evidence not to be a seat.
    boolean hasRivals = 2 * series.stream().filter(Candidate::hasRival).count() > series.size();
    if ((hasRivals ? 4 : 2) * fitCount > series.size() || areTotals(series)) {
      return false;
    }
    int stepCount = 0;
    int jumps = 0;
    int repeats = 0;
    for (int i = 1; i < series.size(); i++) {
      Candidate upper = series.get(i - 1);
      Candidate lower = series.get(i);
      if (isStep(series, i)) {
        stepCount++;
      } else if (upper.band() == lower.band() && !isRestart(upper.cell(), lower.cell())) {
        jumps++;
        repeats += upper.cell().text().equals(lower.cell().text()) ? 1 : 0;
      }
    }
    return stepCount > 0 && stepCount >= (repeats == 0 ? jumps : 3 * jumps);
  }

  private static boolean areTotals(List<Candidate> series) {
    long totals = series.stream().filter(Candidate::isTotal).count();
    long others = series.stream().filter(entry -> !entry.isTotal() && !entry.fits()).count();
    return totals > 1 && totals > 3 * others;
  }

  /** Rows count from 1 or A again in each section. */
  private static boolean isRestart(Cell upper, Cell lower) {
    return !upper.text().equals(lower.text())
        && (lower.text().equals("1") || lower.text().equals("A"));
  }

  /** Rows such as 10, 20 and 30 do not count, but nothing else ascends before unnamed rows. */
  private static void markAscendingNumbers(List<List<Candidate>> rows) {
    List<Candidate> firsts = new ArrayList<>();
    for (List<Candidate> row : rows) {
      Candidate first = row.isEmpty() ? null : row.getFirst();
      if (first == null
          || first.hasRival()
          || !first.cell().isNumbered()
          || first.row().has(Role.ROW_LABEL)
          || !isOutermost(first, -1)) {
        return;
      }
      Candidate upper = firsts.isEmpty() ? null : firsts.getLast();
      if (first.fits() && upper == null) {
        // A ruler may stand above the rows.
        continue;
      }
      if (first.fits()
          || (upper != null
              && (upper.cell().column() != first.cell().column()
                  || (upper.band() == first.band() && !mayFollow(upper, first))))) {
        return;
      }
      firsts.add(first);
    }
    if (firsts.size() > 1 && firsts.size() >= rows.size() - 1) {
      firsts.forEach(PlanLabelSeries::accept);
    }
  }

  /** Before marks, which it cannot be one of, any new number will do. */
  private static boolean mayFollow(Candidate upper, Candidate lower) {
    int step = lower.cell().number() - upper.cell().number();
    return step > 0 || (step < 0 && lower.row().has(Role.MARK));
  }

  private static void accept(Candidate label) {
    label.row().setRole(label.at(), Role.ROW_LABEL);
  }
}
