package io.seatkeeper.server.charts.spreadsheetplan;

import io.seatkeeper.server.charts.spreadsheetplan.SpreadsheetSeatPlanRow.Cell;
import io.seatkeeper.server.sheets.values.CellFills;
import io.seatkeeper.server.sheets.values.SheetRow;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A seating plan whose seats are empty, coloured cells, framed by row labels and seat numbers. */
public final class PaintedSeatPlan {
  private static final int SAMPLE_LINES = 200;
  private static final int MIN_STEPS = 2;
  private static final String MARK = "■";

  /** As many cells as a list may have. */
  private static final long MAX_CELLS = 3_000_000;

  private PaintedSeatPlan() {}

  /**
   * Whether the sheet has lines of seat numbers and a series of row labels, but nothing between.
   */
  public static boolean isFrame(List<SheetRow> lines) {
    List<SpreadsheetSeatPlanRow> first =
        lines.stream().limit(SAMPLE_LINES).map(SpreadsheetSeatPlanRow::ofTexts).toList();
    BitSet numberedColumns = numberedColumns(first);
    int rulers = 0;
    int labels = 0;
    int inSequence = 0;
    String previous = "";
    for (SpreadsheetSeatPlanRow line : first) {
      String label = labelOf(line, numberedColumns);
      rulers += isRuler(line) ? 1 : 0;
      labels += label.isEmpty() ? 0 : 1;
      inSequence += !label.isEmpty() && PlanWords.areInSequence(previous, label) ? 1 : 0;
      previous = label;
    }
    return rulers > 0
        && inSequence > 0
        && labels >= rulers
        && 3 * labels >= first.size() - rulers
        && (long) lines.size() * numberedColumns.length() <= MAX_CELLS
        && MarkedSeatPlan.find(lines) == null;
  }

  private static boolean isRuler(SpreadsheetSeatPlanRow line) {
    int steps = line.countConsecutiveNumbers();
    return steps >= MIN_STEPS && line.filled().size() > 3 && 2 * steps >= line.filled().size() - 1;
  }

  private static BitSet numberedColumns(List<SpreadsheetSeatPlanRow> lines) {
    BitSet columns = new BitSet();
    lines.stream()
        .filter(PaintedSeatPlan::isRuler)
        .forEach(line -> line.numberedCells().forEach(cell -> columns.set(cell.column())));
    return columns;
  }

  private static boolean isBeside(SpreadsheetSeatPlanRow line, BitSet numberedColumns) {
    return line.filled().stream().noneMatch(cell -> numberedColumns.get(cell.column()));
  }

  /** Returns the row label of a line that is empty below the numbers; else an empty string. */
  private static String labelOf(SpreadsheetSeatPlanRow line, BitSet numberedColumns) {
    return line.filled().stream()
        .filter(cell -> cell.isNumbered() || PlanWords.isRowName(cell.text()))
        .map(Cell::text)
        .findFirst()
        .filter(_ -> isBeside(line, numberedColumns))
        .orElse("");
  }

  /** Returns the lines with a mark in each coloured cell of a row; null if there are too few. */
  public static @Nullable List<SheetRow> markSeats(List<SheetRow> sheet, CellFills fills) {
    List<SpreadsheetSeatPlanRow> lines =
        sheet.stream().map(SpreadsheetSeatPlanRow::ofTexts).toList();
    BitSet numberedColumns = numberedColumns(lines);
    // A colour that appears below no number paints an aisle or a wall.
    Set<Integer> seatColours = new HashSet<>();
    for (SpreadsheetSeatPlanRow line : lines) {
      if (!labelOf(line, numberedColumns).isEmpty()) {
        numberedColumns.stream()
            .forEach(column -> seatColours.add(fills.colourAt(line.number(), column)));
      }
    }
    seatColours.remove(CellFills.NONE);
    List<SheetRow> result = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      SpreadsheetSeatPlanRow line = lines.get(i);
      // A heading's colour covers its text, too.
      boolean isNamedRow =
          isBeside(line, numberedColumns)
              && line.filled().stream()
                  .allMatch(cell -> fills.colourAt(line.number(), cell.column()) == CellFills.NONE);
      boolean isLabelled = !labelOf(line, numberedColumns).isEmpty();
      SheetRow row = sheet.get(i);
      BitSet seats =
          isLabelled || isNamedRow
              ? seatsOf(row, numberedColumns, fills, seatColours)
              : new BitSet();
      result.add(seats.cardinality() > (isLabelled ? 0 : 1) ? withMarks(row, seats) : row);
    }
    return MarkedSeatPlan.find(result) == null ? null : result;
  }

  /** The coloured cells between the first and last number, and those that adjoin them. */
  private static BitSet seatsOf(
      SheetRow row, BitSet numberedColumns, CellFills fills, Set<Integer> colours) {
    IntPredicate isSeat =
        column ->
            row.cell(column).isEmpty() && colours.contains(fills.colourAt(row.number(), column));
    int from = numberedColumns.nextSetBit(0);
    int to = numberedColumns.length() - 1;
    while (isSeat.test(from) && isSeat.test(from - 1)) {
      from--;
    }
    while (isSeat.test(to) && isSeat.test(to + 1)) {
      to++;
    }
    BitSet seats = new BitSet();
    IntStream.rangeClosed(from, to).filter(isSeat).forEach(seats::set);
    return seats;
  }

  private static SheetRow withMarks(SheetRow row, BitSet seats) {
    return new SheetRow(
        row.number(),
        IntStream.range(0, Math.max(row.width(), seats.length()))
            .mapToObj(column -> seats.get(column) ? MARK : row.cell(column))
            .toList());
  }
}
