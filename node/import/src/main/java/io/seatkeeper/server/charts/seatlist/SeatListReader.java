package io.seatkeeper.server.charts.seatlist;

import io.seatkeeper.server.charts.drawing.Drawing;
import io.seatkeeper.server.charts.drawing.Drawing.Area;
import io.seatkeeper.server.charts.drawing.Drawing.Position;
import io.seatkeeper.server.charts.drawing.Drawing.Seat;
import io.seatkeeper.server.charts.drawing.Drawing.Shape;
import io.seatkeeper.server.charts.drawing.DrawingLimits;
import io.seatkeeper.server.charts.drawing.ImportError;
import io.seatkeeper.server.charts.drawing.ImportErrors;
import io.seatkeeper.server.charts.seatlist.columns.SeatListCells;
import io.seatkeeper.server.question.ListSample;
import io.seatkeeper.server.sheets.columns.CellWords;
import io.seatkeeper.server.sheets.columns.ColumnAnswer;
import io.seatkeeper.server.sheets.formats.RowCollector;
import io.seatkeeper.server.sheets.values.CorruptedCellDetector;
import io.seatkeeper.server.sheets.values.ExampleCollector;
import io.seatkeeper.server.sheets.values.SeatListColumnMapping;
import io.seatkeeper.server.sheets.values.SeatListColumnMapping.Column;
import io.seatkeeper.server.sheets.values.SeatRangeCell;
import io.seatkeeper.server.sheets.values.SheetRow;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Converts the rows of a seat list to a drawing. */
final class SeatListReader {
  private static final Pattern BETWEEN = Pattern.compile("[^\\p{L}\\p{N}]+");

  /** Columns with ranges, which spreadsheets turn into dates. */
  private static final Set<Column> NUMBERED =
      Set.of(Column.ROW, Column.SEAT, Column.FROM, Column.TO, Column.COUNT, Column.AISLE);

  private static final Pattern NAMED = Pattern.compile("[\\p{L}\\p{N}]");

  private static final SheetRow NOTHING = new SheetRow(0, List.of());

  private final List<SheetRow> lines;
  private final SeatListHeaderRow listHeaderRow;
  private final SeatListColumnCheck.Result checked;
  private final SeatListCells cells;
  private final ImportErrors errors;
  private final IntConsumer onPlaces;
  private final Map<String, SeatListDrawingBuilder.Section> sections = new LinkedHashMap<>();

  private final SeatListCategories categories;
  private final SeatListImportNotes notes = new SeatListImportNotes();

  /** The block that each row has reached, where a second column for sections is not read. */
  private final Map<ImportedSeatRow, String> blocks = new HashMap<>();

  private int blockColumn = -1;
  private @Nullable ImportedSeatRow lastRow;
  private final SeatListSectionAssigner names;
  private SheetRow headers = NOTHING;
  private boolean placed;
  private int places;

  SeatListReader(
      List<SheetRow> lines,
      SeatListColumnCheck.Result checked,
      SeatListCategories categories,
      ImportErrors errors,
      IntConsumer onPlaces) {
    this.onPlaces = onPlaces;
    this.categories = categories;
    this.lines = lines;
    this.listHeaderRow = checked.row();
    this.checked = checked;
    this.cells = new SeatListCells(checked.blocks().seatRows(), listHeaderRow.columns());
    this.names = new SeatListSectionAssigner(lines, listHeaderRow);
    this.errors = errors;
  }

  /**
   * Returns the drawing of the valid rows.
   *
   * @throws RowCollector.TooMuchException if there are more places than a venue may have
   */
  Drawing read(SeatListImportOptions options, ListSample sample)
      throws RowCollector.TooMuchException {
    SeatListColumnMapping columns =
        setHeaders(
            listHeaderRow.header() < 0 ? NOTHING : lines.get(listHeaderRow.header()), options);
    placed = columns.has(Column.X) && columns.has(Column.Y);
    SheetRow rowAbove = NOTHING;
    for (SheetRow sheetRow : lines.subList(listHeaderRow.header() + 1, lines.size())) {
      SeatListColumnMapping mapping =
          sheetRow.isEmpty() ? null : SeatListColumnMapping.of(sheetRow);
      if (mapping != null && !sheetRow.cells().equals(headers.cells())) {
        columns = setHeaders(sheetRow, options);
        rowAbove = NOTHING;
      } else if (mapping == null && !sheetRow.isEmpty()) {
        rowAbove = readRow(columns, sheetRow, rowAbove);
      }
    }
    names.reportSections(errors);
    names.unusedHeadings().forEach(notes::recordSkippedRow);
    notes.report(errors);
    categories.reportNotes(columns, errors);
    String title = title(lines.subList(0, Math.max(0, listHeaderRow.header())));
    if (placed) {
      return SeatListDrawingBuilder.withPositions(sections, categories, null).build(title, "");
    }
    SeatOrderResolver resolver = new SeatOrderResolver(sections, options.order());
    resolver.reportOrder(errors, options.asks() && errors.isEmpty(), sample);
    return SeatListDrawingBuilder.withAutoLayout(sections, categories, resolver).build(title, "");
  }

  /** Begins a block, and returns its columns. */
  private SeatListColumnMapping setHeaders(SheetRow sheetRow, SeatListImportOptions options) {
    List<ColumnAnswer> answers = checked.blocks().answersBelow(sheetRow, checked.answers());
    SeatListColumnMapping columns =
        SeatListColumnMapping.fromOption(ColumnAnswer.meaningsOf(answers));
    cells.setAnswers(answers);
    headers = sheetRow;
    notes.setHeaders(
        sheetRow,
        columns,
        options.venue().isEmpty() ? -1 : SeatListVenueFilter.findVenueColumn(sheetRow));
    List<String> words = columns.optionValues(sheetRow.width());
    blockColumn =
        IntStream.range(0, sheetRow.width())
            .filter(i ->
                words.get(i).isEmpty()
                    && SeatListColumnMapping.meaningOf(sheetRow.cell(i)) == Column.SECTION)
            .findFirst()
            .orElse(-1);
    return columns;
  }

  private static String describeLine(SheetRow sheetRow) {
    return "line " + sheetRow.number();
  }

  private static String title(List<SheetRow> rowsAbove) {
    return rowsAbove.stream()
        .flatMap(sheetRow -> sheetRow.cells().stream())
        .filter(cell -> !cell.isEmpty() && Character.isLetterOrDigit(cell.codePointAt(0)))
        .findFirst()
        .orElse("");
  }

  /**
   * Reads one row. Only the first of merged cells has a text, so empty cells inherit from above.
   *
   * @return the row that the next one inherits from
   */
  private SheetRow readRow(SeatListColumnMapping columns, SheetRow sheetRow, SheetRow rowAbove)
      throws RowCollector.TooMuchException {
    String seat = cells.seats(columns, sheetRow);
    String capacity = CellWords.withoutPlaceholder(columns.cell(sheetRow, Column.CAPACITY));
    if (lastRow != null && SeatRangeCell.isAisle(seat)) {
      lastRow.addAisle();
      return rowAbove;
    }
    if (lacksSeatAndCapacity(seat, capacity) || sheetRow.isTotal()) {
      if (names.acceptHeading(sheetRow, columns)) {
        return NOTHING;
      }
      notes.recordSkippedRow(sheetRow);
      return rowAbove;
    }
    notes.recordIgnoredCells(sheetRow);
    SheetRow filledRow = columns.fillFromAbove(sheetRow, rowAbove, Column.SECTION);
    if (columns.cell(rowAbove, Column.SECTION).equals(columns.cell(filledRow, Column.SECTION))) {
      filledRow =
          seat.isEmpty() ? filledRow : columns.fillFromAbove(filledRow, rowAbove, Column.ROW);
      filledRow = columns.fillFromAbove(filledRow, rowAbove, Column.CATEGORY);
      filledRow = columns.fillFromAbove(filledRow, rowAbove, Column.PRICE);
    }
    if (cells.isLeftOut(columns, sheetRow)) {
      notes.recordLeftOutByStatus(sheetRow);
      return filledRow;
    }
    if (reportCorruptedCells(columns, filledRow)) {
      return filledRow;
    }
    if (seat.isEmpty()) {
      countPlaces(sheetRow, 1);
      addArea(columns, filledRow, capacity);
    } else {
      readSeats(columns, filledRow, seat);
    }
    return filledRow;
  }

  private static boolean lacksSeatAndCapacity(String seat, String capacity) {
    return !SeatRangeCell.isNumber(seat) && !NAMED.matcher(seat + capacity).find();
  }

  /**
   * Whether a date or an error stands where a name should; in columns that nobody reads they do no
   * harm.
   */
  private boolean reportCorruptedCells(SeatListColumnMapping columns, SheetRow sheetRow) {
    boolean isSpoiled = false;
    for (Column column : columns.mappedColumns()) {
      String message =
          column == Column.STATUS
              ? null
              : CorruptedCellDetector.describeCorruption(
                  columns.cell(sheetRow, column), column.optionValue(), NUMBERED.contains(column));
      if (message != null) {
        errors.add(describeLine(sheetRow), "", ImportError.Code.BAD_LABEL, message);
        isSpoiled = true;
      }
    }
    return isSpoiled;
  }

  /** One line can say a thousand seats in each of many rows. */
  private void countPlaces(SheetRow sheetRow, int count) throws RowCollector.TooMuchException {
    places += count;
    checkPlaceLimit(places, sheetRow);
    onPlaces.accept(places);
  }

  static void checkPlaceLimit(int places, SheetRow sheetRow) throws RowCollector.TooMuchException {
    if (places > DrawingLimits.MAX_OBJECTS) {
      throw new RowCollector.TooMuchException(
          "The list has more than "
              + DrawingLimits.MAX_OBJECTS
              + " places up to line "
              + sheetRow.number()
              + ". That is the maximum for a venue: split the list.");
    }
  }

  private void readSeats(SeatListColumnMapping columns, SheetRow sheetRow, String seat)
      throws RowCollector.TooMuchException {
    SeatRangeCell seats = SeatRangeCell.of(seat, !columns.has(Column.ROW), sheetRow);
    if (seats.names().isEmpty() || (placed && seats.names().size() > 1)) {
      errors.add(
          describeLine(sheetRow),
          seat,
          ImportError.Code.BAD_LABEL,
          "Write a line for each of the seats "
              + ExampleCollector.truncate(seat)
              + (placed ? "." : ", or write them as in 1-10, 12-20."));
      return;
    }
    notes.recordSeatCell(sheetRow, seat, seats);
    String section = names.section(sheetRow, columns);
    section = section.isEmpty() ? seats.section() : section;
    String row = seats.row().isEmpty() ? columns.cell(sheetRow, Column.ROW) : seats.row();
    for (String name :
        seats.names().size() > 1 ? SeatRangeCell.expandRowRange(row) : List.of(row)) {
      countPlaces(sheetRow, seats.names().size());
      addSeatsToRow(columns, sheetRow, seats, section, section(section).row(name));
    }
  }

  private void addSeatsToRow(
      SeatListColumnMapping columns,
      SheetRow sheetRow,
      SeatRangeCell seats,
      String section,
      ImportedSeatRow row) {
    String category = categories.categoryOfRow(columns, headers, sheetRow, section);
    String aisles = columns.cell(sheetRow, Column.AISLE);
    Set<String> after =
        seats.names().size() == 1 || aisles.isEmpty()
            ? Set.of()
            : BETWEEN.splitAsStream(aisles).collect(Collectors.toSet());
    String block = sheetRow.cell(blockColumn);
    if (!block.isEmpty()
        && !block.equals(Objects.requireNonNullElse(blocks.put(row, block), block))) {
      row.addAisle();
    }
    row.namesSides |= seats.namesSides();
    for (int i = 0; i < seats.names().size(); i++) {
      String name = seats.names().get(i);
      row.seats.add(seat(columns, sheetRow, name, category));
      notes.countMarkings(row.seats.getLast());
      if (after.contains(name) || seats.aisles().contains(i)) {
        row.addAisle();
      }
    }
    // Where it names no seat of the line, it says yes or no of the last.
    if (cells.isMarked(columns, sheetRow, Column.AISLE)
        && seats.names().stream().noneMatch(after::contains)) {
      row.addAisle();
    }
    lastRow = row;
  }

  private Seat seat(
      SeatListColumnMapping columns, SheetRow sheetRow, String name, String category) {
    return new Seat(
        Seat.OF_LIST,
        sheetRow.number(),
        "",
        name,
        "",
        category,
        position(columns, sheetRow),
        cells.isMarked(columns, sheetRow, Column.ACCESSIBLE),
        cells.isMarked(columns, sheetRow, Column.COMPANION),
        cells.isMarked(columns, sheetRow, Column.RESTRICTED),
        Drawing.ExplicitLabels.NOTHING);
  }

  private Position position(SeatListColumnMapping columns, SheetRow sheetRow) {
    return placed
        ? new Position(
            parseNumber(columns.cell(sheetRow, Column.X)),
            parseNumber(columns.cell(sheetRow, Column.Y)))
        : Position.UNKNOWN;
  }

  private void addArea(SeatListColumnMapping columns, SheetRow sheetRow, String capacity) {
    String row = columns.cell(sheetRow, Column.ROW);
    String section = names.section(sheetRow, columns);
    SeatListDrawingBuilder.Section content = section(section);
    (row.isEmpty() ? content.whole : content.areas)
        .add(
            new Area(
                describeLine(sheetRow),
                row.isEmpty() ? section : row,
                "",
                categories.categoryOfRow(columns, headers, sheetRow, section),
                false,
                parseNumber(capacity),
                new Shape(position(columns, sheetRow), List.of())));
  }

  private SeatListDrawingBuilder.Section section(String name) {
    return sections.computeIfAbsent(name, _ -> new SeatListDrawingBuilder.Section());
  }

  private static double parseNumber(String text) {
    try {
      return Double.parseDouble(text.replace(',', '.'));
    } catch (NumberFormatException _) {
      return Double.NaN;
    }
  }
}
