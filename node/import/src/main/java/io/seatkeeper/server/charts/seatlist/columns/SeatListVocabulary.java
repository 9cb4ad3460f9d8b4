package io.seatkeeper.server.charts.seatlist.columns;

import io.seatkeeper.server.sheets.columns.CellWords;
import io.seatkeeper.server.sheets.columns.ColumnProfile;
import io.seatkeeper.server.sheets.columns.ColumnVocabulary;
import io.seatkeeper.server.sheets.columns.ValueShape;
import io.seatkeeper.server.sheets.values.SeatListColumnMapping;
import io.seatkeeper.server.sheets.values.SeatListColumnMapping.Column;
import io.seatkeeper.server.sheets.values.SeatRangeCell;
import io.seatkeeper.server.sheets.values.SheetRow;
import io.seatkeeper.server.sheets.values.TakenSeatWords;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Proposes meanings for the unread columns of a seat list, and reads its yes-or-no columns. */
public final class SeatListVocabulary implements ColumnVocabulary {
  private static final Pattern ROW_NAME = Pattern.compile("\\p{L}{1,2}");
  private static final Pattern FIRST =
      Pattern.compile("first|start|begin|from|erst|prem|prim|low|ab$|vanaf|desde");
  private static final Pattern ROUND_START = Pattern.compile("[1-9]\\d*01");
  private static final Pattern LAST = Pattern.compile("last|end|letzt|dern|ultim|high");
  private static final Pattern WHEELCHAIR = Pattern.compile("wheel|access|rollstuhl|handicap|ada$");
  private static final Pattern CATEGORY =
      Pattern.compile("categ|kateg|class|band|price|preis|tarif");

  @Override
  public String name() {
    return "seats";
  }

  @Override
  public String proposeMeaning(ColumnProfile column, List<String> meanings) {
    Column guess = propose(column, SeatListColumnMapping.fromOption(meanings));
    return guess == null || (meanings.contains(guess.optionValue()) && !guess.isRepeatable())
        ? ""
        : guess.optionValue();
  }

  private static @Nullable Column propose(ColumnProfile column, SeatListColumnMapping mapping) {
    if (column.allMatch(text -> SeatListCells.parse(text) >= 0)) {
      Column bound = proposeBound(column, mapping);
      if (bound != null) {
        return bound;
      }
    }
    if (isHeadedAsTaken(column) || (!column.isConstant() && column.anyMatch(TakenSeatWords::is))) {
      return Column.STATUS;
    }
    Column part = proposeLabelPart(column, mapping);
    if (part == null && !column.isConstant() && column.anyMatch(TakenSeatWords::begin)) {
      return Column.STATUS;
    }
    if (part != null || !column.mayMatter()) {
      return part;
    }
    if (column.headingHas(WHEELCHAIR) && column.allMatch(CellWords::isYesOrNo)) {
      return Column.ACCESSIBLE;
    }
    boolean lacksCategories = !mapping.has(Column.CATEGORY) && !mapping.has(Column.PRICE);
    return lacksCategories && column.headingHas(CATEGORY)
        ? (column.shape() == ValueShape.AMOUNT ? Column.PRICE : Column.CATEGORY)
        : null;
  }

  /** Whether a column such as Sold or Reserved for marks some seats, and leaves the others. */
  private static boolean isHeadedAsTaken(ColumnProfile column) {
    return TakenSeatWords.begin(column.heading())
        && !column.allMatch(CellWords::isNo)
        && (column.emptyRows() > 0 || column.anyMatch(CellWords::isNo));
  }

  /** The seats that a list marks as taken are left out, and all others are kept. */
  @Override
  public @Nullable Boolean proposeAnswer(String meaning, ColumnProfile column, String text) {
    if (meaning.equals(STATUS) && isHeadedAsTaken(column)) {
      return text.isEmpty() || CellWords.isNo(text);
    }
    if (meaning.equals(STATUS) && column.anyMatch(this::isWarning)) {
      return !isWarning(text) && !CellWords.isNo(text);
    }
    return CellWords.yesOrNo(text);
  }

  @Override
  public boolean isWarning(String text) {
    return TakenSeatWords.begin(text);
  }

  @Override
  public boolean warnsOfAllRows(ColumnProfile column) {
    return ColumnVocabulary.super.warnsOfAllRows(column)
        || (TakenSeatWords.begin(column.heading()) && !column.allMatch(CellWords::isNo));
  }

  /**
   * Finds the first and the last seat of each row in two adjacent columns with unknown headings.
   *
   * @return the known columns with those two; null if there are none
   */
  public static @Nullable SeatListColumnMapping withRowBounds(
      SheetRow headings, List<SheetRow> lines, SeatListColumnMapping mapping) {
    List<SheetRow> rows =
        lines.stream().filter(row -> row.filledCellCount() > 1 && !row.isTotal()).toList();
    List<String> meanings = mapping.optionValues(headings.width());
    for (int from = 0; from + 1 < headings.width() && !mapping.hasSeats(); from++) {
      if (List.of("", Column.FROM.optionValue()).contains(meanings.get(from))
          && List.of("", Column.TO.optionValue()).contains(meanings.get(from + 1))
          && areBounds(headings, rows, from, mapping)) {
        return mapping
            .withColumn(Column.FROM, List.of(from))
            .withColumn(Column.TO, List.of(from + 1));
      }
    }
    return null;
  }

  private static boolean areBounds(
      SheetRow headings, List<SheetRow> rows, int from, SeatListColumnMapping mapping) {
    ColumnProfile first = new ColumnProfile(from, headings.cell(from), rows);
    ColumnProfile last = new ColumnProfile(from + 1, headings.cell(from + 1), rows);
    if (Stream.of(first, last).anyMatch(values -> !values.allMatch(SeatRangeCell::isNumber))) {
      return false;
    }
    if (first.headingHas(FIRST) && last.headingHas(LAST)) {
      return true;
    }
    boolean hasOneLinePerRow =
        rows.stream()
                .map(row ->
                    List.of(mapping.cell(row, Column.SECTION), mapping.cell(row, Column.ROW)))
                .distinct()
                .count()
            == rows.size();
    return mapping.has(Column.ROW)
        && hasOneLinePerRow
        && (first.anyMatch("1"::equals) || first.anyMatch(ROUND_START.asMatchPredicate()))
        && rows.stream()
            .allMatch(row ->
                SeatListCells.parse(row.cell(from)) <= SeatListCells.parse(row.cell(from + 1)));
  }

  /** In a list with one line per row, the names of rows and sections need not repeat. */
  private static @Nullable Column proposeLabelPart(
      ColumnProfile column, SeatListColumnMapping mapping) {
    int seats =
        Stream.of(Column.SEAT, Column.FROM, Column.COUNT)
            .mapToInt(mapping::indexOf)
            .max()
            .orElse(-1);
    if (column.isConstant()
        || column.anyMatch(text -> text.length() > 1 && CellWords.isYesOrNo(text))) {
      return null;
    }
    if (!mapping.has(Column.ROW)
        && column.values().size() > 2
        && column.allMatch(ROW_NAME.asMatchPredicate())) {
      return Column.ROW;
    }
    return !mapping.has(Column.SECTION)
            && (column.hasCategories() || !mapping.has(Column.SEAT))
            && column.column() < seats
            && List.of(ValueShape.TERM, ValueShape.NAME).contains(column.shape())
            && !column.allMatch(ROW_NAME.asMatchPredicate())
        ? Column.SECTION
        : null;
  }

  /** Beside a number of seats, more numbers may say where the seats begin. */
  private static @Nullable Column proposeBound(
      ColumnProfile column, SeatListColumnMapping mapping) {
    if (!mapping.has(Column.COUNT)) {
      return null;
    }
    if (SeatListColumnMapping.meaningOf(column.heading()) == Column.COUNT) {
      return Column.COUNT;
    }
    if (column.headingHas(FIRST) || column.allMatch(ROUND_START.asMatchPredicate())) {
      return column.allMatch("1"::equals) ? null : Column.FROM;
    }
    return column.mayMatter() && column.headingHas(LAST) ? Column.TO : null;
  }

  @Override
  public boolean canHaveYesOrNo(String meaning) {
    return SeatListColumnMapping.canHaveYesOrNo(meaning);
  }

  /** A column of aisles may also name the seats that they follow. */
  @Override
  public boolean hasYesOrNo(String meaning, ColumnProfile column) {
    return canHaveYesOrNo(meaning)
        && !(meaning.equals(Column.AISLE.optionValue())
            && column.anyMatch(text -> text.chars().anyMatch(Character::isDigit)));
  }

  @Override
  public @Nullable Boolean readKeyword(String meaning, ColumnProfile column, String text) {
    if (meaning.equals(STATUS)) {
      return null;
    }
    // One sign among empty cells is a mark, and so is the column's own word.
    Column match = SeatListColumnMapping.meaningOf(text);
    boolean isSign = text.length() <= 2 || (match != null && match.optionValue().equals(meaning));
    Boolean known = readMark(text);
    boolean isMark =
        known == null && isSign && column.values().size() == 1 && column.emptyRows() > 0;
    return isMark ? Boolean.TRUE : known;
  }

  /** Null for an unknown word. */
  static @Nullable Boolean readMark(String cell) {
    return CellWords.withoutPlaceholder(cell).isEmpty() ? Boolean.FALSE : CellWords.yesOrNo(cell);
  }
}
