package io.seatkeeper.server.charts.spreadsheetplan;

import io.seatkeeper.server.charts.spreadsheetplan.SpreadsheetSeatPlanRow.Cell;
import java.util.List;

/** Finds the rows of a plan that end with the number of their seats. */
final class PlanRowTotals {
  private PlanRowTotals() {}

  /**
   * Returns the rows whose last number counts the seats before it, if nearly all rows have one.
   *
   * <p>In 5 3 1 2 4, the last seat is such a count too. Where such numbers form a column, or stand
   * apart from the other seats, the values cannot tell which it is, and the findings say so.
   *
   * @param hasTotals whether numbers that may be either are totals
   */
  static List<SpreadsheetSeatPlanRow> find(
      List<SpreadsheetSeatPlanRow> rows, boolean hasTotals, PlanFindings findings) {
    List<SpreadsheetSeatPlanRow> totalledRows =
        rows.stream().filter(row -> endsWithCount(row.seats())).toList();
    long namedCount = rows.stream().filter(PlanRowLabels::isNamed).count();
    if (totalledRows.size() < 2
        || 4L * totalledRows.size() < 3 * (namedCount > 0 ? namedCount : rows.size())) {
      return List.of();
    }
    List<List<Cell>> numbers = totalledRows.stream().map(SpreadsheetSeatPlanRow::seats).toList();
    if (hasTotals || !numbers.stream().allMatch(PlanRowTotals::mayEndWithSeat)) {
      return totalledRows;
    }
    boolean isColumn = numbers.stream().map(row -> row.getLast().column()).distinct().count() == 1;
    if (isColumn || numbers.stream().noneMatch(PlanRowTotals::endsWithoutGap)) {
      findings.addPossibleTotal(
          totalledRows.getFirst().number(), numbers.getFirst().stream().map(Cell::text).toList());
    }
    return List.of();
  }

  private static boolean endsWithCount(List<Cell> seats) {
    return seats.size() > 2
        && seats.getLast().isPlainNumber()
        && seats.getLast().number() == seats.size() - 1;
  }

  private static boolean endsWithoutGap(List<Cell> seats) {
    return seats.getLast().touches(seats.get(seats.size() - 2));
  }

  private static boolean mayEndWithSeat(List<Cell> seats) {
    Cell last = seats.getLast();
    List<Cell> before = seats.subList(0, seats.size() - 1);
    return last.continues(before.getLast())
        && before.stream().noneMatch(seat -> seat.text().equals(last.text()))
        && (endsWithoutGap(seats) || mayFollowAisle(seats));
  }

  /**
   * A seat beyond an aisle counts on in the same direction, unless the row turns there from odd to
   * even seats or back, as in 3 1 2 and 4 2 1 3. So 15 after 14 and 16 is a total.
   */
  private static boolean mayFollowAisle(List<Cell> seats) {
    int last = seats.getLast().number();
    int previous = seats.get(seats.size() - 2).number();
    boolean wasRising = previous > seats.get(seats.size() - 3).number();
    return wasRising == (last > previous) || previous == 1 || last == previous + 2;
  }
}
