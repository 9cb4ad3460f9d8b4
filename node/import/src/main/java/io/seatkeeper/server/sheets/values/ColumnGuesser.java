package io.seatkeeper.server.sheets.values;

import io.seatkeeper.server.sheets.values.SeatListColumnMapping.Column;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Infers the columns of a list without headers from their contents. */
public final class ColumnGuesser {
  private static final int SAMPLE_LINES = 400;

  /** A row's name is a letter or a number, seldom more. */
  private static final int MAX_ROW_NAME_LENGTH = 4;

  private static final Pattern SEAT =
      Pattern.compile("\\p{L}{0,3}[ -]?\\d{1,6}\\p{L}?(\\s*[-–—]\\s*\\d{1,6})?");
  private static final Pattern RANGE = Pattern.compile("\\d{1,6}\\s*[-–—]\\s*\\d{1,6}");
  private static final Pattern MONEY =
      Pattern.compile("\\D{0,4}\\d{1,6}[.,]\\d\\d\\D{0,4}|\\p{Sc}.*\\d.*|\\d.*\\p{Sc}");

  private final List<ColumnStats> freeColumns;
  private SeatListColumnMapping columns;

  private ColumnGuesser(List<ColumnStats> freeColumns, SeatListColumnMapping columns) {
    this.freeColumns = new ArrayList<>(freeColumns);
    this.columns = columns;
  }

  /**
   * Counts of a column's cells.
   *
   * @param changes cells that differ from the one above
   */
  private record ColumnStats(
      int column,
      int filled,
      int changes,
      int distinct,
      int seats,
      int money,
      int letters,
      int ranges) {
    static ColumnStats of(List<SheetRow> lines, int column) {
      int filledCount = 0;
      int changes = 0;
      int seats = 0;
      int money = 0;
      int letters = 0;
      int ranges = 0;
      Set<String> texts = new HashSet<>();
      String previous = "";
      for (SheetRow row : lines) {
        String cell = row.cell(column);
        if (!cell.isEmpty()) {
          filledCount++;
          changes += cell.equals(previous) ? 0 : 1;
          seats += SEAT.matcher(cell).matches() ? 1 : 0;
          money += MONEY.matcher(cell).matches() ? 1 : 0;
          letters += cell.length();
          ranges += RANGE.matcher(cell).matches() ? 1 : 0;
          texts.add(cell);
          previous = cell;
        }
      }
      return new ColumnStats(
          column, filledCount, changes, texts.size(), seats, money, letters, ranges);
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
    boolean isAllDistinct() {
      return distinct == filled && filled > 1;
    }

    /** Whether it has single letters, as a list with one line per row does. */
    boolean hasLetters() {
      return seats == 0 && letters == filled;
    }

    boolean isShort() {
      return letters <= MAX_ROW_NAME_LENGTH * filled;
    }
  }

  /** Returns the known mapping with guesses for the other columns. */
  public static SeatListColumnMapping guess(List<SheetRow> lines, SeatListColumnMapping mapping) {
    List<SheetRow> sample = lines.stream().limit(SAMPLE_LINES).toList();
    int width = sample.stream().mapToInt(SheetRow::width).max().orElse(0);
    List<String> words = mapping.optionValues(width);
    List<ColumnStats> freeColumns =
        IntStream.range(0, width)
            .filter(column -> words.get(column).isEmpty())
            .mapToObj(column -> ColumnStats.of(sample, column))
            .filter(content -> content.filled() > 0)
            .toList();
    return new ColumnGuesser(freeColumns, mapping).guess();
  }

  private SeatListColumnMapping guess() {
    boolean hasRanges = freeColumns.stream().anyMatch(ColumnStats::hasRanges);
    if (!(columns.has(Column.FROM) && columns.has(Column.TO))) {
      assign(
          Column.SEAT,
          candidates(ColumnStats::hasSeats)
              .sorted(
                  Comparator.comparing((ColumnStats stats) -> !stats.hasRanges())
                      .thenComparing(stats -> stats.isAllDistinct() && freeColumns.size() > 2)
                      .thenComparing(Comparator.comparingInt(ColumnStats::changes).reversed())));
    }
    assign(Column.PRICE, candidates(ColumnStats::isMoney));
    assign(
        Column.ROW,
        candidates(ColumnStats::isShort)
            .filter(stats -> hasRanges || !stats.isAllDistinct() || stats.hasLetters())
            .sorted(Comparator.comparingInt(ColumnStats::changes).reversed()));
    int seat = columns.indexOf(columns.has(Column.SEAT) ? Column.SEAT : Column.FROM);
    assign(Column.SECTION, candidates(stats -> stats.column() < seat && !stats.isAllDistinct()));
    assign(Column.CATEGORY, candidates(stats -> stats.column() > seat && !stats.isAllDistinct()));
    return columns;
  }

  private Stream<ColumnStats> candidates(Predicate<ColumnStats> filter) {
    return freeColumns.stream().filter(filter);
  }

  /** Gives a meaning that no column has yet to the first candidate, if there is one. */
  private void assign(Column meaning, Stream<ColumnStats> candidates) {
    ColumnStats first = columns.has(meaning) ? null : candidates.findFirst().orElse(null);
    if (first != null) {
      freeColumns.remove(first);
      columns = columns.withColumn(meaning, List.of(first.column()));
    }
  }
}
