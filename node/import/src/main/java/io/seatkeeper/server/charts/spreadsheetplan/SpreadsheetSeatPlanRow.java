package io.seatkeeper.server.charts.spreadsheetplan;

import io.seatkeeper.server.sheets.values.SeatRangeCell;
import io.seatkeeper.server.sheets.values.SheetRow;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** One line of a spreadsheet seating plan. Each step of the import refines its cells' roles. */
final class SpreadsheetSeatPlanRow {
  /** Odd and even numbers on two sides step by two. */
  static final int MAX_STEP = 2;

  private static final Pattern SEAT =
      Pattern.compile("(\\p{L}{0,2})[ -]?(\\d{1,4})(\\p{L}?) ?(♿\\x{FE0F}?)?");

  private static final Pattern LETTER = Pattern.compile("[A-Za-z]");

  enum Role {
    SEAT,
    /** A seat drawn as a symbol, which has no number yet. */
    MARK,
    ROW_LABEL,
    TEXT,
    /** Already used or reported. */
    SKIPPED
  }

  /**
   * A cell with a text.
   *
   * @param letters what stands before the number
   * @param number -1 where it is no seat's
   * @param name a seat's, without these letters
   */
  record Cell(
      int column,
      String text,
      String letters,
      int number,
      String name,
      boolean accessible,
      Role role) {
    static Cell of(int column, String text) {
      Matcher seat = SEAT.matcher(text);
      return seat.matches()
          ? new Cell(
              column,
              text,
              seat.group(1),
              Integer.parseInt(seat.group(2)),
              seat.group(2) + seat.group(3),
              seat.group(4) != null,
              Role.SEAT)
          : new Cell(column, text, "", -1, "", false, Role.TEXT);
    }

    boolean isNumbered() {
      return number >= 0;
    }

    boolean isPlainNumber() {
      return isNumbered() && SeatRangeCell.isNumber(text);
    }

    boolean isSeat() {
      return role == Role.SEAT || role == Role.MARK;
    }

    boolean touches(Cell other) {
      return Math.abs(column - other.column) == 1;
    }

    /** Whether the two numbers could belong to neighbouring seats. */
    boolean continues(Cell other) {
      int step = Math.abs(number - other.number);
      return letters.equals(other.letters) && step <= MAX_STEP && !text.equals(other.text);
    }

    Cell withRole(Role newRole) {
      return new Cell(column, text, letters, number, name, accessible, newRole);
    }

    /** Returns this mark as a seat with the label in another cell. */
    Cell labelledAs(Cell label) {
      String rowName = label.isNumbered() ? label.name : label.text;
      return new Cell(
          column,
          text,
          label.letters,
          label.number,
          rowName,
          accessible || label.accessible,
          Role.SEAT);
    }
  }

  private final int number;
  private final List<Cell> filled;

  private SpreadsheetSeatPlanRow(int number, List<Cell> filled) {
    this.number = number;
    this.filled = filled;
  }

  /** Reads a line in which each number is a seat until shown otherwise. */
  static SpreadsheetSeatPlanRow of(SheetRow sheetRow) {
    List<Cell> cells = cellsOf(sheetRow);
    return new SpreadsheetSeatPlanRow(
        sheetRow.number(), Objects.requireNonNullElse(parseLetteredSeats(cells), cells));
  }

  /** Reads a line in which no cell is a seat yet. */
  static SpreadsheetSeatPlanRow ofTexts(SheetRow sheetRow) {
    List<Cell> cells = cellsOf(sheetRow);
    cells.replaceAll(cell -> cell.withRole(Role.TEXT));
    return new SpreadsheetSeatPlanRow(sheetRow.number(), cells);
  }

  private static List<Cell> cellsOf(SheetRow sheetRow) {
    List<Cell> cells = new ArrayList<>();
    for (int column = 0; column < sheetRow.cells().size(); column++) {
      if (!sheetRow.cell(column).isEmpty()) {
        cells.add(Cell.of(column, sheetRow.cell(column)));
      }
    }
    return cells;
  }

  /**
   * Reads a numbered row with lettered seats: {@code A7 B7 C7}, {@code 7A 7B 7C}, or {@code 7 A B
   * C}. Each seat gets its letter's position as its number. Null for any other row.
   */
  private static @Nullable List<Cell> parseLetteredSeats(List<Cell> cells) {
    Set<String> rows = new HashSet<>();
    Set<String> letters = new HashSet<>();
    int bareCount = 0;
    for (Cell cell : cells) {
      String letter = letterOf(cell);
      if (cell.isNumbered()) {
        rows.add(Integer.toString(cell.number()));
      }
      if (!letter.isEmpty() && !letters.add(letter)) {
        return null;
      }
      bareCount += !letter.isEmpty() && !cell.isNumbered() ? 1 : 0;
    }
    if (rows.size() != 1 || letters.size() < (bareCount > 0 ? 3 : 2)) {
      return null;
    }
    String row = rows.iterator().next();
    List<Cell> result = new ArrayList<>();
    for (Cell cell : cells) {
      String letter = letterOf(cell);
      if (!letter.isEmpty()) {
        result.add(
            new Cell(
                cell.column(),
                cell.text(),
                row,
                letter.charAt(0) - 'A' + 1,
                letter,
                cell.accessible(),
                Role.SEAT));
      } else if (!cell.isNumbered()) {
        result.add(cell);
      }
    }
    return result;
  }

  /** The only letter of a cell, in upper case; empty if it has none or several. */
  static String letterOf(Cell cell) {
    String letter =
        cell.isNumbered() ? cell.letters() + cell.name().replaceAll("\\d", "") : cell.text();
    return letter.length() == 1 && LETTER.matcher(letter).matches()
        ? letter.toUpperCase(Locale.ROOT)
        : "";
  }

  int number() {
    return number;
  }

  /** The cells with a text, from the left; changes to the list change the line. */
  List<Cell> filled() {
    return filled;
  }

  void setRole(int at, Role role) {
    filled.set(at, filled.get(at).withRole(role));
  }

  void setRole(Predicate<Cell> filter, Role role) {
    filled.replaceAll(cell -> filter.test(cell) ? cell.withRole(role) : cell);
  }

  boolean has(Role role) {
    return filled.stream().anyMatch(cell -> cell.role() == role);
  }

  List<Cell> cells(Role role) {
    return filled.stream().filter(cell -> cell.role() == role).toList();
  }

  List<Cell> seats() {
    return filled.stream().filter(Cell::isSeat).toList();
  }

  List<Cell> numberedCells() {
    return filled.stream()
        .filter(cell -> cell.isNumbered() && cell.role() != Role.SKIPPED)
        .toList();
  }

  /** Whether it has seats. A single number needs a row label, or it is a heading. */
  boolean isRow() {
    List<Cell> seats = seats();
    return seats.size() > 1
        || (seats.size() == 1
            && (has(Role.ROW_LABEL)
                || !Cell.of(0, seats.getFirst().text()).isNumbered()
                || has(Role.MARK)
                || filled.stream()
                    .anyMatch(cell -> !cell.isNumbered() && PlanWords.isRowName(cell.text()))));
  }

  /** Returns the seats' common prefix, as in A1, A2, A3. */
  String seatPrefix() {
    Cell middle = filled.get(filled.size() / 2);
    return middle.role() == Role.SEAT ? middle.letters() : "";
  }

  /** Whether it has a number above or below nearly each seat of another line, as a ruler has. */
  boolean spans(SpreadsheetSeatPlanRow other) {
    BitSet columns = new BitSet();
    cells(Role.SEAT).forEach(seat -> columns.set(seat.column()));
    // A total and a price beside the other line may still look like seats.
    List<Cell> seats = other.seats();
    long missingCount = seats.stream().filter(seat -> !columns.get(seat.column())).count();
    return missingCount <= Math.min(2, seats.size() / 4);
  }

  /** Counts the numbers that differ by 1 or 2 from the previous one, as a row's seats do. */
  int countConsecutiveNumbers() {
    List<Cell> cells = numberedCells();
    return (int)
        IntStream.range(1, cells.size())
            .map(i -> Math.abs(cells.get(i).number() - cells.get(i - 1).number()))
            .filter(step -> step > 0 && step <= MAX_STEP)
            .count();
  }

  /** Whether most of its numbers equal the previous one, as sums and prices do. */
  boolean repeatsNumbers() {
    List<Cell> cells = numberedCells();
    long repeats =
        IntStream.range(1, cells.size())
            .filter(i -> cells.get(i).text().equals(cells.get(i - 1).text()))
            .count();
    return repeats > 1 && 2 * repeats >= cells.size() - 1;
  }

  /** Splits a plan's rows into the groups between its other lines, such as headings. */
  static List<List<SpreadsheetSeatPlanRow>> bands(List<SpreadsheetSeatPlanRow> lines) {
    List<List<SpreadsheetSeatPlanRow>> bands = new ArrayList<>();
    boolean isOpen = false;
    for (SpreadsheetSeatPlanRow line : lines) {
      boolean isRow = line.isRow();
      if (isRow && !isOpen) {
        bands.add(new ArrayList<>());
      }
      if (isRow) {
        bands.getLast().add(line);
      }
      isOpen = isRow;
    }
    return bands;
  }
}
