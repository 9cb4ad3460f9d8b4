package io.seatkeeper.server.cells;

import io.seatkeeper.server.cells.SeatListColumnMapping.Column;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Infers the columns of a list without headers from their contents. */
public final class ColumnGuesser {
  private static final int TELLING_LINES = 400;

  /** A row's name is a letter or a number, seldom more. */
  private static final int LONGEST_ROW = 4;

  private static final Pattern SEAT =
      Pattern.compile("\\p{L}{0,3}[ -]?\\d{1,6}\\p{L}?(\\s*[-–—]\\s*\\d{1,6})?");
  private static final Pattern RANGE = Pattern.compile("\\d{1,6}\\s*[-–—]\\s*\\d{1,6}");
  private static final Pattern MONEY =
      Pattern.compile("\\D{0,4}\\d{1,6}[.,]\\d\\d\\D{0,4}|\\p{Sc}.*\\d.*|\\d.*\\p{Sc}");

  private ColumnGuesser() {}

  /**
   * Counts of a column's cells.
   *
   * @param changes cells that differ from the one above
   */
  private record Content(
      int column,
      int filled,
      int changes,
      int distinct,
      int seats,
      int money,
      int letters,
      int ranges) {
    static Content of(List<SheetRow> lines, int column) {
      int filled = 0;
      int changes = 0;
      int seats = 0;
      int money = 0;
      int letters = 0;
      int ranges = 0;
      Set<String> texts = new HashSet<>();
      String above = "";
      for (SheetRow row : lines) {
        String cell = row.cell(column);
        if (!cell.isEmpty()) {
          filled++;
          changes += cell.equals(above) ? 0 : 1;
          seats += SEAT.matcher(cell).matches() ? 1 : 0;
          money += MONEY.matcher(cell).matches() ? 1 : 0;
          letters += cell.length();
          ranges += RANGE.matcher(cell).matches() ? 1 : 0;
          texts.add(cell);
          above = cell;
        }
      }
      return new Content(column, filled, changes, texts.size(), seats, money, letters, ranges);
    }

    boolean isMoney() {
      return filled > 0 && 2 * money > filled;
    }

    boolean hasSeats() {
      return filled > 0 && 2 * seats > filled && !isMoney();
    }

    boolean hasRanges() {
      return 2 * ranges > filled;
    }

    /** Whether all values differ, as line numbers do. */
    boolean runs() {
      return distinct == filled && filled > 1;
    }

    boolean isShort() {
      return letters <= LONGEST_ROW * filled;
    }
  }

  /** Returns the known mapping with guesses for the other columns. */
  public static SeatListColumnMapping of(List<SheetRow> lines, SeatListColumnMapping known) {
    List<SheetRow> telling = lines.stream().limit(TELLING_LINES).toList();
    int width = telling.stream().mapToInt(SheetRow::width).max().orElse(0);
    List<String> words = known.words(width);
    List<Content> free =
        new ArrayList<>(
            IntStream.range(0, width)
                .filter(column -> words.get(column).isEmpty())
                .mapToObj(column -> Content.of(telling, column))
                .filter(content -> content.filled() > 0)
                .toList());
    boolean hasRanges = free.stream().anyMatch(Content::hasRanges);
    SeatListColumnMapping columns = known;
    if (!columns.has(Column.SEAT)) {
      columns =
          take(
              columns,
              Column.SEAT,
              free,
              free.stream()
                  .filter(Content::hasSeats)
                  .sorted(
                      Comparator.comparing((Content each) -> !each.hasRanges())
                          .thenComparing(each -> each.runs() && free.size() > 2)
                          .thenComparing(Comparator.comparingInt(Content::changes).reversed()))
                  .toList());
    }
    if (!columns.has(Column.PRICE)) {
      columns = take(columns, Column.PRICE, free, free.stream().filter(Content::isMoney).toList());
    }
    if (!columns.has(Column.ROW)) {
      columns =
          take(
              columns,
              Column.ROW,
              free,
              free.stream()
                  .filter(each -> each.isShort() && (hasRanges || !each.runs()))
                  .sorted(Comparator.comparingInt(Content::changes).reversed())
                  .toList());
    }
    int seat = columns.at(Column.SEAT);
    if (!columns.has(Column.SECTION)) {
      columns =
          take(
              columns,
              Column.SECTION,
              free,
              free.stream().filter(each -> each.column() < seat && !each.runs()).toList());
    }
    if (!columns.has(Column.CATEGORY)) {
      columns =
          take(
              columns,
              Column.CATEGORY,
              free,
              free.stream().filter(each -> each.column() > seat && !each.runs()).toList());
    }
    return columns;
  }

  /** Gives the first of some columns a meaning, if there is one. */
  private static SeatListColumnMapping take(
      SeatListColumnMapping columns, Column meaning, List<Content> free, List<Content> likely) {
    if (likely.isEmpty()) {
      return columns;
    }
    free.remove(likely.getFirst());
    return columns.with(meaning, List.of(likely.getFirst().column()));
  }
}
