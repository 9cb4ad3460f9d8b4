package io.seatkeeper.server.charts.spreadsheetplan;

import io.seatkeeper.server.charts.spreadsheetplan.SpreadsheetSeatPlanRow.Cell;
import io.seatkeeper.server.charts.spreadsheetplan.SpreadsheetSeatPlanRow.Role;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds the lines of a plan whose numbers are not seats: sums, prices, and column numbers. */
final class PlanNumberLines {
  /** Row names that venues leave out on purpose. */
  private static final List<String> OFTEN_SKIPPED = List.of("13", "I", "O");

  private static final int MAX_ROW_NAME_LENGTH = 4;

  private PlanNumberLines() {}

  /** Skips the lines that sum up or price the columns. */
  static void skipSummaries(List<SpreadsheetSeatPlanRow> lines, PlanFindings findings) {
    Map<Integer, Integer> seatsAbove = new HashMap<>();
    for (SpreadsheetSeatPlanRow line : lines) {
      if (isSummary(line, seatsAbove)) {
        line.setRole(_ -> true, Role.SKIPPED);
        findings.addUnreadNumbers("line " + line.number());
      } else if (line.isRow()) {
        line.seats().forEach(seat -> seatsAbove.merge(seat.column(), 1, Integer::sum));
      }
    }
  }

  private static boolean isSummary(SpreadsheetSeatPlanRow line, Map<Integer, Integer> seatsAbove) {
    List<Cell> numbers = line.numberedCells();
    if (numbers.size() < 3 || line.has(Role.MARK)) {
      return false;
    }
    // In a row, equal numbers are a mistake, which the check for duplicates reports.
    Cell first = line.filled().getFirst();
    if (!first.isNumbered()
        && PlanWords.isRowName(first.text())
        && PlanWords.rowName(first.text()).length() < 3) {
      return false;
    }
    List<Cell> cellsBelow =
        numbers.stream().filter(cell -> seatsAbove.containsKey(cell.column())).toList();
    return line.repeatsNumbers()
        || (cellsBelow.stream().map(Cell::text).distinct().count() < cellsBelow.size()
            && cellsBelow.stream()
                .allMatch(cell -> cell.number() == seatsAbove.getOrDefault(cell.column(), 0)));
  }

  /** In a plan with numbered seats and named rows, reinterprets the lines that have no name. */
  static void skipRulers(List<SpreadsheetSeatPlanRow> lines, PlanFindings findings) {
    List<List<SpreadsheetSeatPlanRow>> bands = SpreadsheetSeatPlanRow.bands(lines);
    List<SpreadsheetSeatPlanRow> rows = bands.stream().flatMap(List::stream).toList();
    long namedCount = rows.stream().filter(PlanRowLabels::isNamed).count();
    boolean areNamed = 2 * namedCount > rows.size();
    for (List<SpreadsheetSeatPlanRow> band : bands) {
      long namedInBand = band.stream().filter(PlanRowLabels::isNamed).count();
      boolean isBandNamed = namedInBand > 0 && namedCount > 1 && band.size() <= 2 * namedInBand + 1;
      List<SpreadsheetSeatPlanRow> rulers = new ArrayList<>();
      for (int i = 0; i < band.size(); i++) {
        SpreadsheetSeatPlanRow line = band.get(i);
        if (PlanRowLabels.isNamed(line)) {
          if (line.equals(rows.getFirst()) && hasUnknownCaption(rows)) {
            rulers.add(line);
          }
          continue;
        }
        boolean isOutermost = line.equals(rows.getFirst()) || line.equals(rows.getLast());
        if (i + 1 < band.size()
            && PlanRowLabels.isNamed(band.get(i + 1))
            && isBlockHeadings(line, band.get(i + 1))) {
          line.setRole(Cell::isSeat, Role.TEXT);
        } else if ((areNamed && isOutermost && !startsSection(line, band))
            || hasCaption(line)
            || (isBandNamed && isRuler(band, i))) {
          rulers.add(line);
        }
      }
      for (SpreadsheetSeatPlanRow ruler : rulers) {
        ruler.setRole(_ -> true, Role.SKIPPED);
        findings.addUnreadRuler(ruler.number());
      }
    }
  }

  /** The last of several unnamed rows under a heading is a row like the others. */
  private static boolean startsSection(
      SpreadsheetSeatPlanRow line, List<SpreadsheetSeatPlanRow> band) {
    return band.size() > 1
        && line.equals(band.getLast())
        && band.stream().noneMatch(PlanRowLabels::isNamed);
  }

  private static boolean hasCaption(SpreadsheetSeatPlanRow line) {
    Cell first = line.filled().getFirst();
    return first.role() == Role.TEXT && PlanWords.isCaption(first.text());
  }

  /** Above rows that are named by letters or numbers, a word is a caption, in any language. */
  private static boolean hasUnknownCaption(List<SpreadsheetSeatPlanRow> rows) {
    SpreadsheetSeatPlanRow first = rows.getFirst();
    return rows.size() > 1
        && rows.stream().allMatch(row -> row.has(Role.ROW_LABEL))
        && PlanWords.rowName(nameOf(first)).length() > MAX_ROW_NAME_LENGTH
        && first.filled().getFirst().role() == Role.ROW_LABEL
        && !PlanWords.isSideHeading(nameOf(first))
        && rows.stream()
            .skip(1)
            .allMatch(row ->
                PlanWords.rowName(nameOf(row)).length() <= MAX_ROW_NAME_LENGTH && first.spans(row));
  }

  /** Whether a line has single numbers far apart, as in sections 101 and 102. */
  private static boolean isBlockHeadings(
      SpreadsheetSeatPlanRow line, SpreadsheetSeatPlanRow lineBelow) {
    List<Cell> numbers = line.seats();
    List<Cell> seats = lineBelow.seats();
    long blocks =
        1
            + IntStream.range(1, seats.size())
                .filter(i -> !seats.get(i).touches(seats.get(i - 1)))
                .count();
    return blocks < seats.size()
        && numbers.size() <= blocks
        && IntStream.range(1, numbers.size())
            .noneMatch(i -> numbers.get(i).touches(numbers.get(i - 1)));
  }

  /** A ruler spans the named row beside it, and leaves no gap in the names around it. */
  private static boolean isRuler(List<SpreadsheetSeatPlanRow> band, int at) {
    SpreadsheetSeatPlanRow line = band.get(at);
    List<SpreadsheetSeatPlanRow> neighbours =
        IntStream.of(at - 1, at + 1)
            .filter(other -> other >= 0 && other < band.size())
            .mapToObj(band::get)
            .filter(row -> row.has(Role.ROW_LABEL))
            .toList();
    boolean isMissingName =
        neighbours.size() == 2
            && neighbours.getLast().number() - neighbours.getFirst().number() == 2
            && isOneMissing(nameOf(neighbours.getFirst()), nameOf(neighbours.getLast()));
    Set<Integer> numbers = line.seats().stream().map(Cell::number).collect(Collectors.toSet());
    return !isMissingName
        && line.filled().getFirst().role() != Role.TEXT
        && neighbours.stream()
            .anyMatch(row ->
                line.spans(row)
                    && row.seats().stream().anyMatch(seat -> numbers.contains(seat.number())));
  }

  private static String nameOf(SpreadsheetSeatPlanRow row) {
    return row.cells(Role.ROW_LABEL).getFirst().text();
  }

  private static boolean isOneMissing(String upper, String lower) {
    return PlanWords.distance(upper, lower) == 2
        && OFTEN_SKIPPED.stream()
            .noneMatch(name ->
                PlanWords.distance(upper, name) == 1 && PlanWords.distance(lower, name) == 1);
  }
}
