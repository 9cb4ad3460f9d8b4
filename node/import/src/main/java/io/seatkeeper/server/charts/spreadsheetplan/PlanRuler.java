package io.seatkeeper.server.charts.spreadsheetplan;

import io.seatkeeper.server.charts.spreadsheetplan.SpreadsheetSeatPlanRow.Cell;
import io.seatkeeper.server.charts.spreadsheetplan.SpreadsheetSeatPlanRow.Role;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A line of seat numbers or letters, printed above or below the marks that they label. */
final class PlanRuler {
  private final SpreadsheetSeatPlanRow line;
  private final NavigableMap<Integer, Cell> labels = new TreeMap<>();
  private final SeatColumns columns;

  /**
   * The columns that have marks.
   *
   * @param ranks by column, how many such columns are to its left
   */
  record SeatColumns(BitSet all, Map<Integer, Integer> ranks) {
    static SeatColumns of(List<SpreadsheetSeatPlanRow> lines) {
      BitSet markColumns = new BitSet();
      lines.forEach(line -> line.cells(Role.MARK).forEach(mark -> markColumns.set(mark.column())));
      Map<Integer, Integer> ranks = new HashMap<>();
      markColumns.stream().forEach(column -> ranks.put(column, ranks.size()));
      return new SeatColumns(markColumns, ranks);
    }

    int seatsBetween(int from, int to) {
      return ranks.getOrDefault(to, 0) - ranks.getOrDefault(from, 0);
    }
  }

  private PlanRuler(SpreadsheetSeatPlanRow line, List<Cell> cells, SeatColumns columns) {
    this.line = line;
    this.columns = columns;
    // Some programs write no empty cell above the row labels.
    boolean isShifted =
        cells.getFirst().column() == 0
            && cells.size() == columns.ranks().size()
            && cells.stream().allMatch(cell -> columns.all().get(cell.column() + 1));
    for (Cell cell : cells) {
      int column = cell.column() + (isShifted ? 1 : 0);
      if (columns.all().get(column)) {
        labels.put(column, cell);
      }
    }
  }

  /** Returns null for any other line, such as one with the numbers of sections. */
  static @Nullable PlanRuler of(SpreadsheetSeatPlanRow line, SeatColumns columns) {
    List<Cell> cells =
        line.cells(Role.TEXT).stream()
            .map(PlanRuler::withoutCaption)
            .filter(Cell::isNumbered)
            .toList();
    if (cells.size() < 2) {
      cells =
          line.cells(Role.TEXT).stream()
              .filter(cell -> !SpreadsheetSeatPlanRow.letterOf(cell).isEmpty())
              .toList();
    }
    if (cells.size() < 2) {
      return null;
    }
    PlanRuler ruler = new PlanRuler(line, cells, columns);
    List<Integer> at = List.copyOf(ruler.labels.keySet());
    long stepCount =
        IntStream.range(1, at.size())
            .filter(next ->
                columns.seatsBetween(at.get(next - 1), at.get(next)) == 1
                    || ruler.step(at.get(next - 1), at.get(next)) != 0)
            .count();
    return stepCount > 0 && 2 * stepCount >= at.size() - 1 ? ruler : null;
  }

  /** Reads Seat 5 as 5. */
  private static Cell withoutCaption(Cell cell) {
    int space = cell.text().lastIndexOf(' ');
    return space > 0 && PlanWords.isCaption(cell.text().substring(0, space))
        ? Cell.of(cell.column(), cell.text().substring(space + 1))
        : cell;
  }

  SpreadsheetSeatPlanRow line() {
    return line;
  }

  @Nullable Cell printedAt(int column) {
    return labels.get(column);
  }

  /** Returns the printed label, or the number that those beside it imply; null for neither. */
  @Nullable Cell labelAt(int column) {
    Cell label = labels.get(column);
    if (label != null) {
      return label;
    }
    Integer left = labels.lowerKey(column);
    Integer right = labels.higherKey(column);
    if (left != null && right != null && step(left, right) != 0) {
      return count(left, step(left, right), column);
    }
    Cell fromLeft = left == null ? null : extend(labels.lowerKey(left), left, column);
    Cell fromRight = right == null ? null : extend(labels.higherKey(right), right, column);
    return fromLeft == null ? fromRight : fromRight == null ? fromLeft : null;
  }

  /** Counts on from the last two numbers, but not across an aisle. */
  private @Nullable Cell extend(@Nullable Integer previous, int last, int column) {
    return previous == null
            || columns.seatsBetween(last, column) != column - last
            || step(previous, last) == 0
        ? null
        : count(last, step(previous, last), column);
  }

  private @Nullable Cell count(int from, int step, int column) {
    int number = numberAt(from) + step * columns.seatsBetween(from, column);
    return number > 0 ? Cell.of(column, Integer.toString(number)) : null;
  }

  /** The difference from each seat to the one on its right; 0 if two numbers imply none. */
  private int step(int column, int other) {
    int difference = numberAt(other) - numberAt(column);
    int seats = columns.seatsBetween(column, other);
    boolean isEven =
        numberAt(column) >= 0
            && numberAt(other) >= 0
            && difference % seats == 0
            && Math.abs(difference / seats) <= SpreadsheetSeatPlanRow.MAX_STEP;
    return isEven ? difference / seats : 0;
  }

  private int numberAt(int column) {
    Cell label = labels.get(column);
    return label != null && label.isPlainNumber() ? label.number() : -1;
  }

  /** Whether another ruler prints all of this one's labels, too. */
  boolean isPartOf(PlanRuler other) {
    return labels.entrySet().stream()
        .allMatch(entry -> {
          Cell label = other.printedAt(entry.getKey());
          return label != null && label.text().equals(entry.getValue().text());
        });
  }
}
