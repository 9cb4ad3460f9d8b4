package io.seatkeeper.server.charts.seatlist.columns;

import io.seatkeeper.server.question.SeatListImportQuestion.Code;
import io.seatkeeper.server.sheets.values.SeatListColumnMapping;
import io.seatkeeper.server.sheets.values.SeatListColumnMapping.Column;
import io.seatkeeper.server.sheets.values.SheetRow;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Detects ambiguous headers in a list by examining the values below them. */
public final class SeatListAmbiguityDetector {
  private static final int SAMPLE_LINES = 1_000;

  /** No venue has more. */
  private static final int MAX_CATEGORIES = 12;

  private static final int MIN_PRICE = 5;

  /** A row's name is a letter or a number, seldom more. */
  private static final int MAX_ROW_NAME_LENGTH = 3;

  private static final Pattern WHOLE = Pattern.compile("\\d{1,4}");
  private static final Pattern NUMBER = Pattern.compile("\\d{1,6}([.,]\\d{1,2})?");

  /** Headers that make Rang beside them French, and so a row. */
  private static final Pattern FRENCH =
      Pattern.compile("(?i).*(place|si[eè]ge|bloc|cat[eé]gorie|prix|tarif|secteur|fauteuil).*");

  private final SheetRow header;
  private final List<SheetRow> lines;

  /**
   * Columns that can be read in several ways.
   *
   * @param proposal the most likely mapping
   * @param guess describes the reading that is used if the user is not asked
   */
  public record Ambiguity(
      Code code,
      List<Integer> about,
      List<String> choices,
      SeatListColumnMapping proposal,
      String message,
      String guess) {}

  public SeatListAmbiguityDetector(SheetRow header, List<SheetRow> lines) {
    this.header = header;
    this.lines = lines;
  }

  /** Finds all ambiguities. Each proposal includes those before it. */
  public List<Ambiguity> findAmbiguities(SeatListColumnMapping columns) {
    List<Function<SeatListColumnMapping, @Nullable Ambiguity>> checks =
        List.of(
            this::rowOrSection,
            this::findDuplicateColumns,
            this::missingSection,
            this::nameOrCount,
            this::priceOrCategory);
    List<Ambiguity> doubts = new ArrayList<>();
    for (Function<SeatListColumnMapping, @Nullable Ambiguity> check : checks) {
      Ambiguity doubt = check.apply(doubts.isEmpty() ? columns : doubts.getLast().proposal());
      if (doubt != null) {
        doubts.add(doubt);
      }
    }
    return doubts;
  }

  private String describeColumn(int column) {
    return "column " + (column + 1) + " (" + header.cell(column) + ")";
  }

  /** Rang is a row in French, and a section in German. */
  private @Nullable Ambiguity rowOrSection(SeatListColumnMapping columns) {
    int row = columns.indexOf(Column.ROW);
    boolean isSure =
        !SeatListColumnMapping.possibleMeanings(header.cell(row)).contains(Column.SECTION)
            || header.cells().stream().anyMatch(cell -> FRENCH.matcher(cell).matches());
    if (isSure) {
      return null;
    }
    boolean isShort =
        lines.stream()
            .limit(SAMPLE_LINES)
            .allMatch(sheetRow -> sheetRow.cell(row).length() <= MAX_ROW_NAME_LENGTH);
    return new Ambiguity(
        Code.ROW_OR_SECTION,
        List.of(row),
        List.of("row", "section"),
        isShort ? columns : columns.withColumn(Column.SECTION, List.of(row)),
        "It is not clear whether " + describeColumn(row) + " has the row or the section.",
        "It was read as the row.");
  }

  /** Finds two columns with the same meaning and different values. */
  private @Nullable Ambiguity findDuplicateColumns(SeatListColumnMapping columns) {
    List<String> words = columns.optionValues(header.width());
    for (int column = 0; column < header.width(); column++) {
      Column meaning = words.get(column).isEmpty() ? headerMeaning(header.cell(column)) : null;
      int first = meaning == null ? -1 : columns.indexOf(meaning);
      if (meaning != null && first >= 0 && columnsDiffer(first, column)) {
        String word = meaning.name().toLowerCase(Locale.ROOT);
        boolean isSection = meaning == Column.SECTION;
        return new Ambiguity(
            Code.TWO_COLUMNS,
            List.of(first, column),
            List.of(word, isSection ? "category" : "section", ""),
            isSection ? columns.withColumn(meaning, List.of(column)) : columns,
            "Both "
                + describeColumn(first)
                + " and "
                + describeColumn(column)
                + " could contain the "
                + word
                + ".",
            "The first was used.");
      }
    }
    return null;
  }

  private static @Nullable Column headerMeaning(String header) {
    Column column = SeatListColumnMapping.meaningOf(header);
    if (column == null && SeatListColumnMapping.possibleMeanings(header).contains(Column.SECTION)) {
      return Column.SECTION;
    }
    return column == Column.SECTION
            || column == Column.ROW
            || column == Column.SEAT
            || column == Column.CATEGORY
        ? column
        : null;
  }

  private boolean columnsDiffer(int column, int other) {
    return lines.stream()
        .limit(SAMPLE_LINES)
        .anyMatch(sheetRow ->
            !sheetRow.cell(column).isEmpty()
                && !sheetRow.cell(other).isEmpty()
                && !sheetRow.cell(column).equals(sheetRow.cell(other)));
  }

  /** Duplicate seats may be in different sections, named in an unrecognised column. */
  private @Nullable Ambiguity missingSection(SeatListColumnMapping columns) {
    boolean hasHeadings =
        lines.stream().limit(SAMPLE_LINES).anyMatch(sheetRow -> sheetRow.filledCellCount() == 1);
    if (columns.has(Column.SECTION)
        || columns.has(Column.X)
        || !columns.has(Column.SEAT)
        || hasHeadings
        || areSeatsUnique(columns, -1)) {
      return null;
    }
    List<String> words = columns.optionValues(header.width());
    return IntStream.range(0, header.width())
        .filter(column -> words.get(column).isEmpty() && hasRepeatedNames(column))
        .filter(column -> areSeatsUnique(columns, column))
        .mapToObj(column ->
            new Ambiguity(
                Code.MISSING_SECTION,
                List.of(column),
                List.of("section", ""),
                columns.withColumn(Column.SECTION, List.of(column)),
                "Some seats appear twice, unless " + describeColumn(column) + " has their section.",
                "It was left out."))
        .findFirst()
        .orElse(null);
  }

  /** Whether a column has names for many lines each, and no remarks or running numbers. */
  private boolean hasRepeatedNames(int column) {
    long distinctCount = lines.stream().map(sheetRow -> sheetRow.cell(column)).distinct().count();
    return distinctCount > 1 && 2 * distinctCount <= lines.size();
  }

  /** Whether no seat is there twice, where a column has the section; -1 for none. */
  private boolean areSeatsUnique(SeatListColumnMapping columns, int section) {
    Set<String> seats = new HashSet<>();
    String row = "";
    String name = "";
    for (SheetRow sheetRow : lines) {
      String seat = columns.cell(sheetRow, Column.SEAT);
      row = columns.cell(sheetRow, Column.ROW).isEmpty() ? row : columns.cell(sheetRow, Column.ROW);
      name = sheetRow.cell(section).isEmpty() ? name : sheetRow.cell(section);
      if (!seat.isEmpty() && !seats.add(name + '\n' + row + '\n' + seat)) {
        return false;
      }
    }
    return true;
  }

  /** If every row has one line with a number, that may be its seat count. */
  private @Nullable Ambiguity nameOrCount(SeatListColumnMapping columns) {
    if (!columns.has(Column.SEAT) || columns.has(Column.X)) {
      return null;
    }
    Set<String> rows = new HashSet<>();
    String section = "";
    int max = 0;
    for (SheetRow sheetRow : lines) {
      String seats = columns.cell(sheetRow, Column.SEAT);
      if (seats.isEmpty() || sheetRow.isTotal()) {
        continue;
      }
      String name = columns.cell(sheetRow, Column.SECTION);
      section = name.isEmpty() ? section : name;
      String row = columns.cell(sheetRow, Column.ROW);
      boolean isNew = rows.add(section + '\n' + row) && (!row.isEmpty() || !name.isEmpty());
      if (!isNew || !WHOLE.matcher(seats).matches()) {
        return null;
      }
      max = Math.max(max, Integer.parseInt(seats));
    }
    int seat = columns.indexOf(Column.SEAT);
    boolean hasRows = columns.has(Column.ROW) || columns.has(Column.CAPACITY);
    if (rows.size() < 2 || max < 2) {
      return null;
    }
    return columns.has(Column.COUNT) || columns.has(Column.TO)
        ? firstSeat(columns)
        : new Ambiguity(
            Code.NAME_OR_COUNT,
            List.of(seat),
            List.of("seat", "count", "capacity"),
            columns.withColumn(hasRows ? Column.COUNT : Column.CAPACITY, List.of(seat)),
            "It is not clear whether "
                + describeColumn(seat)
                + " has the number of one seat or how many seats there are.",
            "It was read as one seat.");
  }

  /** A seat number beside a count or a last seat begins a block, unless the blocks overlap. */
  public @Nullable Ambiguity firstSeat(SeatListColumnMapping columns) {
    if (!columns.has(Column.SEAT)
        || columns.has(Column.FROM)
        || columns.has(Column.X)
        || !(columns.has(Column.COUNT) || columns.has(Column.TO))) {
      return null;
    }
    boolean hasBlock = false;
    String rowAbove = "";
    int firstAbove = -1;
    int lastAbove = -1;
    for (SheetRow sheetRow : lines) {
      int first = SeatListCells.parse(columns.cell(sheetRow, Column.SEAT));
      if (first < 0 || sheetRow.isTotal()) {
        continue;
      }
      int last =
          Math.max(
              SeatListCells.parse(columns.cell(sheetRow, Column.TO)),
              first + SeatListCells.parse(SeatListCells.count(columns, sheetRow)) - 1);
      String row =
          columns.cell(sheetRow, Column.SECTION) + '\n' + columns.cell(sheetRow, Column.ROW);
      if (row.equals(rowAbove) && first <= lastAbove && last >= firstAbove) {
        return null;
      }
      hasBlock |= last > first;
      rowAbove = row;
      firstAbove = first;
      lastAbove = last;
    }
    int seat = columns.indexOf(Column.SEAT);
    return !hasBlock
        ? null
        : new Ambiguity(
            Code.FIRST_SEAT,
            List.of(seat),
            List.of("from", "seat"),
            columns.withColumn(Column.FROM, List.of(seat)),
            "It is not clear whether "
                + describeColumn(seat)
                + " has one seat or the first of several.",
            "It was read as one seat.");
  }

  /** Prices that count from 1 are categories; categories that are called 45 and 30 are prices. */
  private @Nullable Ambiguity priceOrCategory(SeatListColumnMapping columns) {
    if (columns.has(Column.PRICE) == columns.has(Column.CATEGORY)) {
      return null;
    }
    boolean isPrice = columns.has(Column.PRICE);
    int at = columns.indexOf(isPrice ? Column.PRICE : Column.CATEGORY);
    Set<String> texts = new HashSet<>();
    for (SheetRow sheetRow : lines) {
      String text = sheetRow.cell(at);
      if (!text.isEmpty() && texts.add(text)) {
        if (!NUMBER.matcher(text).matches() || texts.size() > MAX_CATEGORIES) {
          return null;
        }
      }
    }
    boolean counts =
        IntStream.rangeClosed(1, texts.size())
            .mapToObj(Integer::toString)
            .allMatch(texts::contains);
    boolean isDear =
        texts.stream().allMatch(text -> Double.parseDouble(text.replace(',', '.')) >= MIN_PRICE);
    if (texts.isEmpty() || (isPrice ? !counts : !isDear)) {
      return null;
    }
    return new Ambiguity(
        Code.PRICE_OR_CATEGORY,
        List.of(at),
        List.of("price", "category"),
        columns.withColumn(isPrice ? Column.CATEGORY : Column.PRICE, List.of(at)),
        "It is not clear whether " + describeColumn(at) + " has prices or categories.",
        "They were read as " + (isPrice ? "prices." : "categories."));
  }
}
