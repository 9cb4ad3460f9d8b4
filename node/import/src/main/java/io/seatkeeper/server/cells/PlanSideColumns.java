package io.seatkeeper.server.cells;

import io.seatkeeper.server.cells.SeatListColumnMapping.Column;
import io.seatkeeper.server.cells.SpreadsheetSeatPlanRow.Cell;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Finds the columns of a plan that have prices, seat counts or row numbers instead of seats. */
final class PlanSideColumns {
  private static final Set<String> HEADINGS =
      Set.of(
          "total",
          "count",
          "seats",
          "places",
          "platze",
          "sitze",
          "anzahl",
          "summe",
          "capacity",
          "cost",
          "prices",
          "preise");

  /** Odd and even numbers on two sides step by two. */
  private static final int MAX_STEP = 2;

  private static final int MIN_NUMBERS = 4;

  private PlanSideColumns() {}

  /** The lines without those columns, each of which is reported. */
  static List<SpreadsheetSeatPlanRow> remove(
      List<SpreadsheetSeatPlanRow> lines, Consumer<String> unread) {
    Map<Integer, int[]> counts = new TreeMap<>();
    Map<Integer, Cell> headings = new HashMap<>();
    for (SpreadsheetSeatPlanRow line : lines) {
      List<Cell> numbers = line.numberedCells();
      if (numbers.isEmpty()) {
        line.filled().stream()
            .filter(cell -> isHeading(cell.text()))
            .forEach(cell -> headings.put(cell.column(), cell));
      }
      for (int at = 0; at < numbers.size() && numbers.size() >= MIN_NUMBERS; at++) {
        int[] count = counts.computeIfAbsent(numbers.get(at).column(), _ -> new int[2]);
        count[0]++;
        count[1] += isOutOfSequence(numbers, at) ? 1 : 0;
      }
    }
    Set<Integer> beside = new TreeSet<>();
    counts.forEach(
        (column, count) -> {
          boolean named =
              headings.containsKey(column) && (count[1] > 0 || !counts.containsKey(column + 1));
          if (named || (count[0] > 1 && 4 * count[1] >= 3 * count[0])) {
            beside.add(column);
          }
        });
    List<SpreadsheetSeatPlanRow> rows =
        lines.stream().filter(line -> line.numberedCells().size() > 1).toList();
    // The numbers that name the rows are read as such.
    for (boolean atTheLeft : List.of(true, false)) {
      int column = SpreadsheetSeatPlanRow.findRowNumberColumn(rows, atTheLeft);
      if (!headings.containsKey(column)) {
        beside.remove(column);
      }
    }
    beside.forEach(
        column -> unread.accept("column " + (column + 1) + " (numbers that are not seats)"));
    return lines.stream()
        .map(
            line ->
                new SpreadsheetSeatPlanRow(
                    line.number(),
                    line.filled().stream()
                        .filter(
                            cell ->
                                !beside.contains(cell.column())
                                    || !(isPlainNumber(cell) || isHeading(cell.text())))
                        .toList()))
        .toList();
  }

  private static boolean isHeading(String text) {
    Column called = SeatListColumnMapping.meaningOf(text);
    return called == Column.PRICE
        || called == Column.CATEGORY
        || called == Column.COUNT
        || HEADINGS.contains(ColumnHeaderNormalizer.normalise(text))
        || (text.length() == 1 && Character.getType(text.charAt(0)) == Character.CURRENCY_SYMBOL);
  }

  private static boolean isPlainNumber(Cell cell) {
    return SeatRangeCell.isNumber(cell.text());
  }

  /** Whether a number continues the seats on neither side, or stands alone and repeats one. */
  private static boolean isOutOfSequence(List<Cell> numbers, int at) {
    Cell cell = numbers.get(at);
    boolean continues = false;
    boolean touches = false;
    for (int other = Math.max(0, at - 1); other <= Math.min(numbers.size() - 1, at + 1); other++) {
      Cell next = numbers.get(other);
      int step = Math.abs(next.number() - cell.number());
      continues |=
          other != at
              && next.letters().equals(cell.letters())
              && (step > 0 || !isPlainNumber(next))
              && step <= MAX_STEP;
      touches |= Math.abs(next.column() - cell.column()) == 1;
    }
    return isPlainNumber(cell)
        && (!continues
            || (!touches
                && numbers.stream().filter(other -> other.text().equals(cell.text())).count() > 1));
  }
}
