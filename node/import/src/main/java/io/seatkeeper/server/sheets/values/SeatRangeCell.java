package io.seatkeeper.server.sheets.values;

import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The seats that a cell names: {@code 7}, {@code 1-10, 12-20}, {@code 20 seats}, or with their row
 * {@code A1-A20} and {@code Stalls Row A Seat 1}.
 *
 * @param section empty where the cell has none
 * @param row empty where the cell has none
 * @param names none for a range that cannot be meant
 * @param aisles the seats with an aisle after them, counted from 0
 * @param namesSides whether it is said that odd and even numbers are on two sides
 */
public record SeatRangeCell(
    String section, String row, List<String> names, List<Integer> aisles, boolean namesSides) {
  private static final SeatRangeCell NONE = new SeatRangeCell("", "", List.of(), List.of(), false);

  private static final Pattern WITH_ROW =
      Pattern.compile("(\\p{L}{1,3})[ -]?(\\d+)(?:\\s*[-–—]\\s*(?:\\1[ -]?)?(\\d+))?");
  private static final Pattern LETTERS = Pattern.compile("[A-Z]\\s*[-–—]\\s*[A-Z]");
  private static final Pattern HOW_MANY =
      Pattern.compile(
          "(?iu)(?:(?:number|no\\.?) of seats|anzahl(?: plätze)?|nombre de places):? ?(\\d{1,4})"
              + "|(\\d{1,4}) (?:seats|plätze|sitze|places|sièges|asientos|butacas|posti)");
  private static final Pattern USUAL = Pattern.compile("\\p{L}{0,3}-?\\d*\\p{L}?");
  private static final Pattern TWO_NUMBERS = Pattern.compile("\\d\\D++\\d");

  /** Two numbers that may be one with a decimal comma. */
  private static final Pattern DECIMAL = Pattern.compile("\\d+,\\d+");

  /** Names of one seat, as programs make them. */
  private static final Pattern DOTTED = Pattern.compile("[^ ]*[.:#(][^ ]*");

  private static final Pattern RANGE =
      Pattern.compile("(\\d{1,6})\\s*(?:-|–|—|to|bis|à|au|a|al|hasta|\\.\\.)\\s*(\\d{1,6})");

  public SeatRangeCell {
    names = List.copyOf(names);
    aisles = List.copyOf(aisles);
  }

  /**
   * Reads a cell.
   *
   * @param mayNameRow whether no other cell names the row
   * @param sheetRow whose other cells may say that only odd or even numbers are meant
   */
  public static SeatRangeCell of(String cell, boolean mayNameRow, SheetRow sheetRow) {
    if (isNumber(cell)) {
      return singleSeat(cell);
    }
    Matcher withRow = WITH_ROW.matcher(cell);
    if (mayNameRow && withRow.matches()) {
      String to = withRow.group(3);
      return parseSeats(withRow.group(2) + (to == null ? "" : "-" + to), sheetRow)
          .withSectionAndRow("", withRow.group(1));
    }
    SeatPhrase place = SeatPhrase.of(cell);
    return place == null
        ? parseSeats(cell, sheetRow)
        : parseSeats(place.seats(), sheetRow).withSectionAndRow(place.section(), place.row());
  }

  private static SeatRangeCell parseSeats(String text, SheetRow sheetRow) {
    Matcher count = HOW_MANY.matcher(text);
    String range =
        count.matches() ? "1-" + Objects.requireNonNullElse(count.group(1), count.group(2)) : text;
    boolean isRange = RANGE.matcher(range).find();
    if (!TWO_NUMBERS.matcher(range).find()
        || DECIMAL.matcher(range).matches()
        || (!isRange && DOTTED.matcher(range).matches())) {
      return singleSeat(text);
    }
    SeatRangeCell seats = new SeatRangeParser(sheetRow).read(range);
    if (seats != null) {
      return seats;
    }
    // A name such as A-1-3 has no blanks or commas; other ranges must not shrink to one seat.
    boolean isName =
        range.indexOf(' ') < 0 && range.indexOf(',') < 0 && !RANGE.matcher(range).matches();
    return isRange && !isName ? NONE : singleSeat(text);
  }

  private static SeatRangeCell singleSeat(String name) {
    return new SeatRangeCell("", "", List.of(name), List.of(), false);
  }

  private SeatRangeCell withSectionAndRow(String section, String row) {
    return new SeatRangeCell(section, row, names, aisles, namesSides);
  }

  /** Whether its only name may have been meant as something else. */
  public boolean hasUnusualName() {
    return names.size() == 1
        && !isNumber(names.getFirst())
        && !USUAL.matcher(names.getFirst()).matches();
  }

  /** The rows of a line that has several, as in {@code 1-3} or {@code A-C}; most have one. */
  public static List<String> expandRowRange(String row) {
    List<String> rows = List.of();
    if (RANGE.matcher(row).matches()) {
      rows = parseSeats(row, new SheetRow(0, List.of())).names();
    } else if (LETTERS.matcher(row).matches()) {
      rows =
          IntStream.rangeClosed(row.charAt(0), row.charAt(row.length() - 1))
              .mapToObj(Character::toString)
              .toList();
    }
    return rows.isEmpty() ? List.of(row) : rows;
  }

  /** Whether a cell has an aisle where others have a seat. */
  public static boolean isAisle(String cell) {
    return !isNumber(cell) && SeatRangeParser.isAisle(cell);
  }

  public static boolean isNumber(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (!Character.isDigit(text.charAt(i))) {
        return false;
      }
    }
    return !text.isEmpty();
  }
}
