package io.seatkeeper.server.charts;

import io.seatkeeper.server.cells.FirstFew;
import io.seatkeeper.server.cells.ListColumns;
import io.seatkeeper.server.cells.ListColumns.Column;
import io.seatkeeper.server.cells.SeatNames;
import io.seatkeeper.server.cells.SheetLine;
import io.seatkeeper.server.cells.SpoiledCell;
import io.seatkeeper.server.charts.Drawing.Area;
import io.seatkeeper.server.charts.Drawing.Position;
import io.seatkeeper.server.charts.Drawing.Seat;
import io.seatkeeper.server.charts.Drawing.Shape;
import io.seatkeeper.server.sheets.LineIntake;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Makes a drawing of the lines of a seat list. */
final class SeatListReader {
  private static final Set<String> NO =
      Set.of("", "0", "no", "nein", "non", "false", "falsch", "faux", "falso", "n", "-");
  private static final Pattern BETWEEN = Pattern.compile("[^\\p{L}\\p{N}]+");

  /** Where ranges stand, of which spreadsheets make dates. */
  private static final Set<Column> NUMBERED =
      Set.of(Column.ROW, Column.SEAT, Column.FROM, Column.TO, Column.COUNT, Column.AISLE);

  /** How programs write that there is nothing. */
  private static final Set<String> NOTHING_THERE = Set.of("nan", "n/a", "null", "none", "-");

  private static final Pattern NAMED = Pattern.compile("[\\p{L}\\p{N}]");

  private static final SheetLine NOTHING = new SheetLine(0, List.of());

  private final List<SheetLine> lines;
  private final ListHead head;
  private final Faults faults;
  private final Map<String, ListHouse.Section> sections = new LinkedHashMap<>();

  private final ListCategories categories;
  private final ListNotes notes = new ListNotes();

  /** The block that each row has reached, where a second column for sections is not read. */
  private final Map<ListRow, String> blocks = new HashMap<>();

  private int blockColumn = -1;
  private @Nullable ListRow lastRow;
  private final ListSections names;
  private SheetLine headers = NOTHING;
  private boolean placed;
  private int places;

  SeatListReader(List<SheetLine> lines, ListHead head, ListCategories categories, Faults faults) {
    this.categories = categories;
    this.lines = lines;
    this.head = head;
    this.names = new ListSections(lines, head);
    this.faults = faults;
  }

  /**
   * The drawing, as far as the lines have no faults.
   *
   * @throws LineIntake.TooMuchException when there are more places than a house has
   */
  Drawing read(ListOptions options, ListSample sample) throws LineIntake.TooMuchException {
    ListColumns columns = head.columns();
    below(head.header() < 0 ? NOTHING : lines.get(head.header()), columns, options);
    placed = columns.has(Column.X) && columns.has(Column.Y);
    SheetLine above = NOTHING;
    for (SheetLine line : lines.subList(head.header() + 1, lines.size())) {
      ListColumns named = line.isEmpty() ? null : ListColumns.of(line);
      if (named != null && !line.cells().equals(headers.cells()) && !head.isChosen()) {
        columns = named;
        below(line, columns, options);
        above = NOTHING;
      } else if (named == null && !line.isEmpty()) {
        above = take(columns, line, above);
      }
    }
    names.note(faults);
    names.unused().forEach(notes::leaveOut);
    notes.tell(faults);
    categories.tell(columns, faults);
    String title = title(lines.subList(0, Math.max(0, head.header())));
    if (placed) {
      return ListHouse.placed(sections, categories, null).drawing(title, "");
    }
    RowOrders orders = new RowOrders(sections, options.order());
    orders.tell(faults, options.asks() && faults.isEmpty(), sample);
    return ListHouse.laid(sections, categories, orders).drawing(title, "");
  }

  private void below(SheetLine line, ListColumns columns, ListOptions options) {
    headers = line;
    notes.below(line, columns, options.venue().isEmpty() ? -1 : VenueChoice.column(line));
    List<String> words = columns.words(line.width());
    blockColumn =
        IntStream.range(0, line.width())
            .filter(
                at ->
                    words.get(at).isEmpty() && ListColumns.called(line.cell(at)) == Column.SECTION)
            .findFirst()
            .orElse(-1);
  }

  private static String place(SheetLine line) {
    return "line " + line.number();
  }

  private static String title(List<SheetLine> above) {
    return above.stream()
        .flatMap(line -> line.cells().stream())
        .filter(cell -> !cell.isEmpty() && Character.isLetterOrDigit(cell.codePointAt(0)))
        .findFirst()
        .orElse("");
  }

  /**
   * Takes what a line has. Of cells that were merged only the first has a text: the others have
   * that of the line above.
   *
   * @return the line that tells this for the next
   */
  private SheetLine take(ListColumns columns, SheetLine line, SheetLine above)
      throws LineIntake.TooMuchException {
    String seat = seatsOf(columns, line);
    String capacity = columns.cell(line, Column.CAPACITY);
    if (lastRow != null && SeatNames.isAisle(seat)) {
      lastRow.aisle();
      return above;
    }
    if (namesNothing(seat, capacity) || line.isTotal()) {
      if (names.take(line, columns)) {
        return NOTHING;
      }
      notes.leaveOut(line);
      return above;
    }
    notes.look(line);
    SheetLine whole = columns.inherit(line, above, Column.SECTION);
    if (columns.cell(above, Column.SECTION).equals(columns.cell(whole, Column.SECTION))) {
      whole = seat.isEmpty() ? whole : columns.inherit(whole, above, Column.ROW);
      whole = columns.inherit(whole, above, Column.CATEGORY);
      whole = columns.inherit(whole, above, Column.PRICE);
    }
    if (isSpoiled(columns, whole)) {
      return whole;
    }
    if (seat.isEmpty()) {
      count(line, 1);
      area(columns, whole, capacity);
    } else {
      seats(columns, whole, seat);
    }
    return whole;
  }

  private static boolean namesNothing(String seat, String capacity) {
    return !SeatNames.isNumber(seat)
        && (!NAMED.matcher(seat + capacity).find()
            || NOTHING_THERE.contains(seat.toLowerCase(Locale.ROOT)));
  }

  /**
   * Whether a date or an error stands where a name should; in columns that nobody reads they do no
   * harm.
   */
  private boolean isSpoiled(ListColumns columns, SheetLine line) {
    boolean isSpoiled = false;
    for (Column column : columns.all()) {
      String told =
          SpoiledCell.told(columns.cell(line, column), column.word(), NUMBERED.contains(column));
      if (told != null) {
        faults.add(place(line), "", Fault.Code.BAD_LABEL, told);
        isSpoiled = true;
      }
    }
    return isSpoiled;
  }

  /** The seats of a line, however it says them; empty for none. */
  private static String seatsOf(ListColumns columns, SheetLine line) {
    String seat = columns.cell(line, Column.SEAT);
    String from = columns.cell(line, Column.FROM);
    String to = columns.cell(line, Column.TO);
    String count = columns.cell(line, Column.COUNT);
    if (seat.isEmpty() && !from.isEmpty() && !to.isEmpty()) {
      return from + "-" + to;
    }
    return seat.isEmpty() && !count.isEmpty() && !count.equals("0") ? "1-" + count : seat;
  }

  /** One line can say a thousand seats in each of many rows. */
  private void count(SheetLine line, int more) throws LineIntake.TooMuchException {
    places += more;
    requirePlaces(places, line);
  }

  /** Refuses a list that has so many places up to a line. */
  static void requirePlaces(int places, SheetLine line) throws LineIntake.TooMuchException {
    if (places > DrawingImporter.MOST_OBJECTS) {
      throw new LineIntake.TooMuchException(
          "The list has more than "
              + DrawingImporter.MOST_OBJECTS
              + " places up to line "
              + line.number()
              + ". A house has no more: split the list.");
    }
  }

  private void seats(ListColumns columns, SheetLine line, String seat)
      throws LineIntake.TooMuchException {
    SeatNames seats = SeatNames.of(seat, !columns.has(Column.ROW), line);
    if (seats.names().isEmpty() || (placed && seats.names().size() > 1)) {
      faults.add(
          place(line),
          seat,
          Fault.Code.BAD_LABEL,
          "Write a line for each of the seats "
              + FirstFew.cut(seat)
              + (placed ? "." : ", or write them as in 1-10, 12-20."));
      return;
    }
    notes.read(line, seat, seats);
    String section = names.section(line, columns);
    section = section.isEmpty() ? seats.section() : section;
    String row = seats.row().isEmpty() ? columns.cell(line, Column.ROW) : seats.row();
    for (String each : seats.names().size() > 1 ? SeatNames.rows(row) : List.of(row)) {
      count(line, seats.names().size());
      add(columns, line, seats, section, section(section).row(each));
    }
  }

  private void add(
      ListColumns columns, SheetLine line, SeatNames seats, String section, ListRow row) {
    String category = categories.of(columns, headers, line, section);
    String aisles = columns.cell(line, Column.AISLE);
    Set<String> after =
        seats.names().size() == 1 || aisles.isEmpty()
            ? Set.of()
            : BETWEEN.splitAsStream(aisles).collect(Collectors.toSet());
    String block = line.cell(blockColumn);
    if (!block.isEmpty()
        && !block.equals(Objects.requireNonNullElse(blocks.put(row, block), block))) {
      row.aisle();
    }
    row.namesSides |= seats.namesSides();
    for (int at = 0; at < seats.names().size(); at++) {
      String name = seats.names().get(at);
      row.seats.add(seat(columns, line, name, category));
      notes.count(row.seats.getLast());
      if (after.contains(name) || seats.aisles().contains(at)) {
        row.aisle();
      }
    }
    // Where it names no seat of the line, it says yes or no of the last.
    if (says(columns, line, Column.AISLE) && seats.names().stream().noneMatch(after::contains)) {
      row.aisle();
    }
    lastRow = row;
  }

  private Seat seat(ListColumns columns, SheetLine line, String name, String category) {
    return new Seat(
        Seat.OF_LIST,
        line.number(),
        "",
        name,
        "",
        category,
        position(columns, line),
        says(columns, line, Column.ACCESSIBLE),
        says(columns, line, Column.COMPANION),
        says(columns, line, Column.RESTRICTED),
        Drawing.Given.NOTHING);
  }

  private static boolean says(ListColumns columns, SheetLine line, Column column) {
    return columns.has(column) && !NO.contains(columns.cell(line, column).toLowerCase(Locale.ROOT));
  }

  private Position position(ListColumns columns, SheetLine line) {
    return placed
        ? new Position(number(columns.cell(line, Column.X)), number(columns.cell(line, Column.Y)))
        : Position.UNKNOWN;
  }

  private void area(ListColumns columns, SheetLine line, String capacity) {
    String row = columns.cell(line, Column.ROW);
    String section = names.section(line, columns);
    ListHouse.Section content = section(section);
    (row.isEmpty() ? content.whole : content.areas)
        .add(
            new Area(
                place(line),
                row.isEmpty() ? section : row,
                "",
                categories.of(columns, headers, line, section),
                false,
                number(capacity),
                new Shape(position(columns, line), List.of())));
  }

  private ListHouse.Section section(String name) {
    return sections.computeIfAbsent(name, _ -> new ListHouse.Section());
  }

  private static double number(String text) {
    try {
      return Double.parseDouble(text.replace(',', '.'));
    } catch (NumberFormatException _) {
      return Double.NaN;
    }
  }
}
