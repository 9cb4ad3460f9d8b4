package io.seatkeeper.server.charts.spreadsheetplan;

import io.seatkeeper.server.charts.spreadsheetplan.SpreadsheetSeatPlanRow.Cell;
import io.seatkeeper.server.charts.spreadsheetplan.SpreadsheetSeatPlanRow.Role;
import io.seatkeeper.server.sheets.values.SeatRangeCell;
import io.seatkeeper.server.sheets.values.SheetRow;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A seating plan whose seats are marks instead of numbers, such as x, ■ or 1. */
public final class MarkedSeatPlan {
  private static final int SAMPLE_LINES = 200;
  private static final int MIN_SYMBOLS = 5;
  private static final int MAX_KINDS = 3;
  private static final int MIN_WIDTH = 4;
  private static final int MAX_MARK_LENGTH = 3;
  private static final String WHEELCHAIR = "♿";

  /** In lower case. */
  private final String mark;

  private final List<SpreadsheetSeatPlanRow> sample;

  private MarkedSeatPlan(String mark, List<SheetRow> first) {
    this.mark = mark;
    this.sample = read(first);
  }

  /** Returns null unless most of the sheet's rows consist of one repeated symbol. */
  static @Nullable MarkedSeatPlan find(List<SheetRow> lines) {
    List<SheetRow> first = lines.subList(0, Math.min(lines.size(), SAMPLE_LINES));
    Map<String, Integer> repeats = new TreeMap<>();
    for (SheetRow row : first) {
      String previous = "";
      for (String cell : row.cells()) {
        if (cell.equalsIgnoreCase(previous) && mayBeMark(cell)) {
          repeats.merge(cell.toLowerCase(Locale.ROOT), 1, Integer::sum);
        }
        previous = cell.isEmpty() ? previous : cell;
      }
    }
    return repeats.entrySet().stream()
        .max(Map.Entry.comparingByValue())
        .map(max -> new MarkedSeatPlan(max.getKey(), first))
        .filter(MarkedSeatPlan::isMostlyMarks)
        .orElse(null);
  }

  private static boolean mayBeMark(String text) {
    return text.length() == 1
        ? text.equals("1") || !SeatRangeCell.isNumber(text)
        : !text.isEmpty()
            && text.length() <= MAX_MARK_LENGTH
            && text.chars().noneMatch(Character::isLetterOrDigit);
  }

  /** Lines of numbers may label the marks, but if they outnumber them, they are the rows. */
  private boolean isMostlyMarks() {
    int markedCount = 0;
    int labelledCount = 0;
    int others = 0;
    int numberedRows = 0;
    int width = 0;
    boolean hasRuler = false;
    for (SpreadsheetSeatPlanRow line : sample) {
      int marks = line.cells(Role.MARK).size();
      long numbers = line.numberedCells().stream().filter(cell -> cell.role() != Role.MARK).count();
      if (marks > 1
          && marks >= numbers
          && (numbers < 3 || marks > line.countConsecutiveNumbers())) {
        markedCount++;
        labelledCount += marks < line.filled().size() ? 1 : 0;
        width = Math.max(width, 2 * marks >= line.filled().size() ? marks : 0);
        numberedRows += hasNumberedSeats(line) ? 2 : 0;
      } else if (line.filled().size() > 2 && line.numberedCells().size() > 1) {
        others++;
        hasRuler |= line.countConsecutiveNumbers() > 1;
        numberedRows += startsWithRowLabel(line) ? 1 : 0;
      }
    }
    // Lines of nothing but punctuation may be walls around numbered rows.
    boolean areWalls =
        mark.charAt(0) < 0x80
            && !Character.isLetterOrDigit(mark.charAt(0))
            && labelledCount == 0
            && others > 1
            && others >= markedCount;
    boolean isWide = width >= (hasRuler ? MIN_WIDTH - 1 : MIN_WIDTH);
    return isWide
        && markedCount > 1
        && 2 * markedCount >= others
        && numberedRows < markedCount
        && !areWalls;
  }

  /** Whether three numbers count along the line: then its symbols are gaps between seats. */
  private static boolean hasNumberedSeats(SpreadsheetSeatPlanRow line) {
    List<Cell> cells = line.filled();
    return IntStream.range(2, cells.size())
        .mapToObj(i -> cells.subList(i - 2, i + 1))
        .filter(triple -> triple.stream().allMatch(cell -> cell.isNumbered() && !cell.isSeat()))
        .anyMatch(three ->
            three.get(0).continues(three.get(1))
                && three.get(0).touches(three.get(1))
                && three.get(1).touches(three.get(2))
                && 2 * three.get(1).number() == three.get(0).number() + three.get(2).number());
  }

  private static boolean startsWithRowLabel(SpreadsheetSeatPlanRow line) {
    Cell first = line.filled().getFirst();
    return first.isNumbered()
        ? first.text().equals(line.filled().get(1).text()) && !line.repeatsNumbers()
        : PlanWords.isRowName(first.text()) && !PlanWords.isCaption(first.text());
  }

  /** Whether a line has enough marks to be a row of a plan and not of a list with this header. */
  boolean hasRowWiderThan(@Nullable SheetRow header) {
    // Row N with its x marks reads like the headers "number" and "X".
    boolean isRow =
        header != null
            && sample.stream()
                .anyMatch(line -> line.number() == header.number() && line.seats().size() > 1);
    return isRow || sample.stream().anyMatch(line -> SpreadsheetSeatPlan.isWiderThan(line, header));
  }

  /** Returns the lines with their marks; all other cells are texts. */
  List<SpreadsheetSeatPlanRow> read(List<SheetRow> sheet) {
    List<SpreadsheetSeatPlanRow> lines =
        sheet.stream().map(SpreadsheetSeatPlanRow::ofTexts).toList();
    BitSet seatColumns = new BitSet();
    for (SpreadsheetSeatPlanRow line : lines) {
      List<Cell> cells = line.filled();
      if (!isRuler(line)
          && IntStream.range(1, cells.size())
              .anyMatch(i -> isMark(cells.get(i - 1)) && isMark(cells.get(i)))) {
        markSeats(line);
        line.seats().forEach(cell -> seatColumns.set(cell.column()));
      }
    }
    for (SpreadsheetSeatPlanRow line : lines) {
      if (!line.has(Role.MARK) && isShortRow(line, seatColumns)) {
        markSeats(line);
      }
    }
    unmarkRowLabels(lines.stream().filter(line -> line.has(Role.MARK)).toList());
    return lines;
  }

  /** In {@code 3 2 1 1 2 3}, 1 is no mark. */
  private boolean isRuler(SpreadsheetSeatPlanRow line) {
    return SeatRangeCell.isNumber(mark)
        && line.countConsecutiveNumbers() > line.filled().stream().filter(this::isMark).count();
  }

  private boolean isMark(Cell cell) {
    return cell.text().equalsIgnoreCase(mark) || isWheelchair(cell);
  }

  private static boolean isWheelchair(Cell cell) {
    return cell.text().startsWith(WHEELCHAIR) && cell.text().length() <= 2;
  }

  private void markSeats(SpreadsheetSeatPlanRow line) {
    line.filled()
        .replaceAll(cell ->
            isMark(cell)
                ? new Cell(cell.column(), cell.text(), "", -1, "", isWheelchair(cell), Role.MARK)
                : cell);
  }

  /** Tells a row with a single mark from a legend, which has text where seats would be. */
  private boolean isShortRow(SpreadsheetSeatPlanRow line, BitSet seatColumns) {
    List<Cell> innerCells =
        line.filled().stream().filter(cell -> seatColumns.get(cell.column())).toList();
    boolean isHeading = SeatRangeCell.isNumber(mark) && line.filled().size() == 1;
    return !isHeading
        && innerCells.stream().anyMatch(this::isMark)
        && innerCells.stream()
            .allMatch(cell ->
                isMark(cell)
                    || (cell.equals(line.filled().getFirst())
                        && line.filled().size() == 2
                        && PlanWords.isRowName(cell.text())));
  }

  /** Row 1 and row X look like marks, but continue the labels above or below them. */
  private void unmarkRowLabels(List<SpreadsheetSeatPlanRow> rows) {
    if (!Character.isLetterOrDigit(mark.charAt(0))) {
      return;
    }
    Map<Integer, Integer> balance = countMarksOverTexts(rows);
    for (int row = 0; row < rows.size(); row++) {
      List<Cell> cells = rows.get(row).filled();
      Set<Integer> labels = new HashSet<>();
      for (int other = row - 1; other <= row + 1; other += 2) {
        if (other >= 0 && other < rows.size()) {
          findLabelsBeside(cells, rows.get(other).filled(), balance, labels);
        }
      }
      for (int i = 0; i < cells.size(); i++) {
        Cell cell = cells.get(i);
        boolean isOuter = i == 0 || i == cells.size() - 1;
        boolean isLabel =
            labels.contains(cell.column())
                || (isOuter
                    && SeatRangeCell.isNumber(mark)
                    && 2 * balance.getOrDefault(cell.column(), 0) < -rows.size());
        if (isLabel && cell.role() == Role.MARK) {
          cells.set(i, Cell.of(cell.column(), cell.text()).withRole(Role.TEXT));
        }
      }
    }
  }

  private void findLabelsBeside(
      List<Cell> cells, List<Cell> neighbours, Map<Integer, Integer> balance, Set<Integer> labels) {
    Set<String> texts = cells.stream().map(Cell::text).collect(Collectors.toSet());
    for (int i = 0; i < neighbours.size(); i++) {
      Cell label = neighbours.get(i);
      if (label.role() == Role.MARK || PlanWords.distance(label.text(), mark) != 1) {
        continue;
      }
      // On the label's other side is the row that is not named like the mark.
      boolean hasOwnLabel =
          texts.stream()
              .anyMatch(text ->
                  !text.equalsIgnoreCase(mark) && PlanWords.distance(text, label.text()) == 1);
      int surplus = balance.getOrDefault(label.column(), 0);
      if (surplus < 0 || (!hasOwnLabel && surplus <= 1 && (i > 0 || surplus == 0))) {
        labels.add(label.column());
      } else if (!hasOwnLabel && (i == 0 || i == neighbours.size() - 1)) {
        labels.add((i == 0 ? cells.getFirst() : cells.getLast()).column());
      }
    }
  }

  /** By column, how many more marks than other cells the rows have. */
  static Map<Integer, Integer> countMarksOverTexts(List<SpreadsheetSeatPlanRow> rows) {
    Map<Integer, Integer> balance = new HashMap<>();
    for (SpreadsheetSeatPlanRow row : rows) {
      row.filled()
          .forEach(cell -> balance.merge(cell.column(), cell.isSeat() ? 1 : -1, Integer::sum));
    }
    return balance;
  }

  /** The symbols that stand among the marks. Only the author knows which of them are seats. */
  private Set<String> findRivals() {
    List<SpreadsheetSeatPlanRow> rows =
        sample.stream().filter(line -> line.has(Role.MARK)).toList();
    Map<Integer, Integer> balance = countMarksOverTexts(rows);
    boolean isDigit = SeatRangeCell.isNumber(mark);
    Set<String> rivals = new TreeSet<>();
    for (SpreadsheetSeatPlanRow row : rows) {
      List<Cell> cells = row.filled();
      List<Cell> marks = row.seats();
      for (int i = 0; i < cells.size(); i++) {
        Cell cell = cells.get(i);
        boolean isInside =
            cell.column() > marks.getFirst().column()
                && cell.column() < marks.getLast().column()
                && balance.getOrDefault(cell.column(), 0) >= 0;
        boolean isRepeated =
            i > 0 && cell.text().equals(cells.get(i - 1).text()) && cell.touches(cells.get(i - 1));
        boolean isRival =
            cell.isNumbered()
                ? (isDigit && isInside) || (cell.number() == 0 && (isDigit || isInside))
                : isInside || (isRepeated && !Character.isUpperCase(cell.text().charAt(0)));
        if (isRival && !cell.isSeat() && cell.text().length() == 1) {
          rivals.add(cell.text());
        }
      }
    }
    return rivals;
  }

  /** Whether the mark can only mean a seat. A stray symbol in a short row is merely reported. */
  boolean isClear(List<SheetRow> lines) {
    return findRivals().isEmpty() || findInnerSymbols(lines).size() == 1;
  }

  /** The few symbols of such a plan; none for anything else. */
  public static Set<String> findSymbols(List<SheetRow> lines) {
    MarkedSeatPlan plan = find(lines);
    Set<String> symbols = new TreeSet<>(findInnerSymbols(lines));
    if (plan != null && symbols.size() < 2) {
      symbols.add(plan.mark);
      symbols.addAll(plan.findRivals());
    }
    return symbols;
  }

  /** The symbols that fill most lines between their first and last cell; none if there are many. */
  private static Set<String> findInnerSymbols(List<SheetRow> lines) {
    List<SheetRow> first = lines.subList(0, Math.min(lines.size(), SAMPLE_LINES));
    Set<String> signs = new TreeSet<>();
    int count = 0;
    for (SheetRow row : first) {
      List<String> cells = row.cells().stream().filter(cell -> !cell.isEmpty()).toList();
      // Those at the sides may have the row's name.
      List<String> inner =
          cells.size() < MIN_SYMBOLS + 2 ? List.of() : cells.subList(1, cells.size() - 1);
      Set<String> kinds = new HashSet<>(inner);
      if (!kinds.isEmpty()
          && kinds.size() <= MAX_KINDS
          && kinds.stream().allMatch(sign -> sign.length() == 1)) {
        count++;
        signs.addAll(kinds);
      }
    }
    return count > 2 && 2 * count > first.size() && signs.size() <= MAX_KINDS ? signs : Set.of();
  }

  /** Whether its digits cannot be the numbers of seats: 1 2 3 can, 0 and 1 cannot. */
  static boolean hasNoNumbers(List<SheetRow> lines) {
    Set<String> signs = findInnerSymbols(lines);
    return !signs.isEmpty() && (signs.size() < MAX_KINDS || signs.contains("0"));
  }
}
