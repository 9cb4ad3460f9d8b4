package io.seatkeeper.server.cells;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One row of a spreadsheet seating plan, with the kind of each cell.
 *
 * @param filled its cells with a text, from the left
 */
record SpreadsheetSeatPlanRow(int number, List<SpreadsheetSeatPlanRow.Cell> filled) {
  private static final Pattern SEAT =
      Pattern.compile("(\\p{L}{0,2})[ -]?(\\d{1,4})(\\p{L}?) ?(♿\\x{FE0F}?)?");

  private static final Pattern LETTER = Pattern.compile("[A-Za-z]");

  /**
   * A cell with a text.
   *
   * @param letters what stands before the number
   * @param number -1 where it is no seat's
   * @param name a seat's, without these letters
   */
  record Cell(
      int column, String text, String letters, int number, String name, boolean accessible) {
    static Cell of(int column, String text) {
      Matcher seat = SEAT.matcher(text);
      return seat.matches()
          ? new Cell(
              column,
              text,
              seat.group(1),
              Integer.parseInt(seat.group(2)),
              seat.group(2) + seat.group(3),
              seat.group(4) != null)
          : new Cell(column, text, "", -1, "", false);
    }

    boolean isNumbered() {
      return number >= 0;
    }
  }

  static SpreadsheetSeatPlanRow of(SheetRow sheetRow) {
    List<Cell> cells =
        IntStream.range(0, sheetRow.width())
            .filter(column -> !sheetRow.cell(column).isEmpty())
            .mapToObj(column -> Cell.of(column, sheetRow.cell(column)))
            .toList();
    return new SpreadsheetSeatPlanRow(
        sheetRow.number(), Objects.requireNonNullElse(parseLetteredSeats(cells), cells));
  }

  /**
   * Reads a numbered row with lettered seats: {@code A7 B7 C7}, {@code 7A 7B 7C}, or {@code 7 A B
   * C}. Each seat gets its letter's position as its number. Null for any other row.
   */
  private static @Nullable List<Cell> parseLetteredSeats(List<Cell> cells) {
    Set<String> rows = new HashSet<>();
    Set<String> letters = new HashSet<>();
    int bare = 0;
    for (Cell cell : cells) {
      String letter = letterOf(cell);
      if (cell.isNumbered()) {
        rows.add(Integer.toString(cell.number()));
      }
      if (!letter.isEmpty() && !letters.add(letter)) {
        return null;
      }
      bare += !letter.isEmpty() && !cell.isNumbered() ? 1 : 0;
    }
    if (rows.size() != 1 || letters.size() < (bare > 0 ? 3 : 2)) {
      return null;
    }
    String row = rows.iterator().next();
    List<Cell> read = new ArrayList<>();
    for (Cell cell : cells) {
      String letter = letterOf(cell);
      if (!letter.isEmpty()) {
        read.add(
            new Cell(
                cell.column(),
                cell.text(),
                row,
                letter.charAt(0) - 'A' + 1,
                letter,
                cell.accessible()));
      } else if (!cell.isNumbered()) {
        read.add(cell);
      }
    }
    return read;
  }

  /** The only letter of a cell, in upper case; empty if it has none or several. */
  private static String letterOf(Cell cell) {
    String letter =
        cell.isNumbered() ? cell.letters() + cell.name().replaceAll("\\d", "") : cell.text();
    return letter.length() == 1 && LETTER.matcher(letter).matches()
        ? letter.toUpperCase(Locale.ROOT)
        : "";
  }

  List<Cell> numberedCells() {
    return filled.stream().filter(Cell::isNumbered).toList();
  }

  /** Counts the numbers that differ by 1 or 2 from the previous one, as a row's seats do. */
  int countConsecutiveNumbers() {
    List<Cell> cells = numberedCells();
    return (int)
        IntStream.range(1, cells.size())
            .map(at -> Math.abs(cells.get(at).number() - cells.get(at - 1).number()))
            .filter(step -> step == 1 || step == 2)
            .count();
  }

  /**
   * The column at one side in which rows have their numbers; -1 for none. They count down the
   * sheet, and mostly do not fit the seats beside them.
   */
  static int findRowNumberColumn(List<SpreadsheetSeatPlanRow> rows, boolean atTheLeft) {
    List<List<Cell>> lines =
        rows.stream()
            .map(row -> atTheLeft ? row.numberedCells() : row.numberedCells().reversed())
            .filter(cells -> cells.size() > 2)
            .toList();
    if (lines.size() < 2) {
      return -1;
    }
    int column = lines.getLast().getFirst().column();
    int counting = 0;
    int fitting = 0;
    int above = -1;
    for (List<Cell> cells : lines) {
      Cell outer = cells.getFirst();
      if (outer.column() == column) {
        int step = cells.get(1).number() - outer.number();
        boolean isBeside = Math.abs(cells.get(1).column() - column) == 1;
        fitting += isBeside && step == cells.get(2).number() - cells.get(1).number() ? 1 : 0;
        // Rows count from 1 again in each section.
        counting +=
            above >= 0
                    && (Math.abs(outer.number() - above) == 1 || (outer.number() == 1 && above > 1))
                ? 1
                : 0;
        above = outer.number();
      }
    }
    return 4 * counting >= 3 * (lines.size() - 1) && 2 * fitting <= lines.size() ? column : -1;
  }
}
