package io.seatkeeper.server.charts.seatlist;

import io.seatkeeper.server.charts.drawing.Drawing.Seat;
import io.seatkeeper.server.charts.drawing.ImportErrors;
import io.seatkeeper.server.sheets.values.ExampleCollector;
import io.seatkeeper.server.sheets.values.SeatListColumnMapping;
import io.seatkeeper.server.sheets.values.SeatListColumnMapping.Column;
import io.seatkeeper.server.sheets.values.SeatRangeCell;
import io.seatkeeper.server.sheets.values.SheetRow;
import io.seatkeeper.server.sheets.values.TakenSeatWords;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reports which parts of a seat list were skipped or guessed, and how its seat markings were
 * handled.
 */
final class SeatListImportNotes {
  private static final int MAX_LISTED_COLUMNS = 30;

  private static final Set<Column> MARKS =
      Set.of(Column.ACCESSIBLE, Column.COMPANION, Column.RESTRICTED);

  /** Beyond so many different texts a column has remarks, and no marks. */
  private static final int MAX_MARKS = 50;

  private final ExampleCollector leftOut = new ExampleCollector();
  private final ExampleCollector byStatus = new ExampleCollector();
  private final ExampleCollector guessed = new ExampleCollector();
  private final ExampleCollector strange = new ExampleCollector();

  /** By the column's name, how many lines have each text. */
  private final Map<String, Map<String, Integer>> unread = new LinkedHashMap<>();

  private SheetRow headers = new SheetRow(0, List.of());
  private List<String> words = List.of();
  private final Map<Integer, Map<String, Integer>> unreadHere = new HashMap<>();
  private int venues = -1;
  private int accessible;
  private int companions;
  private int restricted;

  private static String describeLine(SheetRow row, String text) {
    return "line " + row.number() + " (" + ExampleCollector.truncate(text) + ")";
  }

  /**
   * Takes the headers of the next lines.
   *
   * @param venues the column by which the lines were chosen; -1 for none
   */
  void setHeaders(SheetRow headers, SeatListColumnMapping columns, int venues) {
    this.venues = venues;
    this.headers = headers;
    this.words = columns.optionValues(0);
    unreadHere.clear();
  }

  void recordSkippedRow(SheetRow row) {
    leftOut.add(() -> describeLine(row, String.join(" ", row.cells()).strip()));
  }

  void recordLeftOutByStatus(SheetRow row) {
    byStatus.add(() -> "line " + row.number());
  }

  /** Counts the values in a seat row's unmapped columns. */
  void recordIgnoredCells(SheetRow row) {
    for (int column = 0; column < row.cells().size(); column++) {
      if (column != venues
          && !row.cell(column).isEmpty()
          && (column >= words.size() || words.get(column).isEmpty())) {
        Map<String, Integer> texts = unreadHere.computeIfAbsent(column, this::valueCountsOf);
        if (texts.size() < MAX_MARKS || texts.containsKey(row.cell(column))) {
          texts.merge(row.cell(column), 1, Integer::sum);
        }
      }
    }
  }

  private Map<String, Integer> valueCountsOf(int column) {
    String header = headers.cell(column);
    String name =
        "Column "
            + (column + 1)
            + (header.isEmpty() ? "" : " (" + ExampleCollector.truncate(header) + ")");
    return unread.computeIfAbsent(name, _ -> new LinkedHashMap<>());
  }

  /** Records a seat cell that is unusual or was interpreted from words. */
  void recordSeatCell(SheetRow row, String cell, SeatRangeCell seats) {
    if (seats.hasUnusualName()) {
      strange.add(() -> describeLine(row, cell));
    } else if (seats.names().size() > 1 && cell.chars().anyMatch(Character::isLetter)) {
      guessed.add(() -> describeLine(row, cell) + " as " + seats.names().size() + " seats");
    }
  }

  void countMarkings(Seat seat) {
    accessible += seat.accessible() ? 1 : 0;
    companions += seat.companion() ? 1 : 0;
    restricted += seat.restrictedView() ? 1 : 0;
  }

  void report(ImportErrors errors) {
    leftOut.report(errors::addNote, "Left out because they contain no seat");
    byStatus.report(errors::addNote, "Left out because of their status");
    guessed.report(errors::addNote, "Seats described in words were read");
    strange.report(errors::addNote, "Each of these was read as the name of one seat");
    unread.entrySet().stream()
        .limit(MAX_LISTED_COLUMNS)
        .forEach(column ->
            errors.addNote(
                column.getKey()
                    + " was not read."
                    + describeMarkings(column.getKey(), column.getValue())));
    if (unread.size() > MAX_LISTED_COLUMNS) {
      errors.addNote(
          "Further columns that were not read: " + (unread.size() - MAX_LISTED_COLUMNS) + ".");
    }
    reportMarkingCount(errors, "Wheelchair spaces", accessible);
    reportMarkingCount(errors, "Companion seats", companions);
    reportMarkingCount(errors, "Seats with a restricted view", restricted);
  }

  private static void reportMarkingCount(ImportErrors errors, String subject, int count) {
    if (count > 0) {
      errors.addNote(subject + ": " + count + ".");
    }
  }

  /** Describes the seat markings found in an unmapped column. */
  private static String describeMarkings(String name, Map<String, Integer> texts) {
    StringBuilder result = new StringBuilder();
    boolean hasTaken = TakenSeatWords.is(name.substring(name.indexOf('(') + 1));
    for (Map.Entry<String, Integer> text : texts.entrySet()) {
      Column column = SeatListColumnMapping.meaningOf(text.getKey());
      boolean isMark = column != null && MARKS.contains(column);
      boolean isTaken = TakenSeatWords.is(text.getKey());
      hasTaken |= isTaken;
      if (isMark || isTaken) {
        result
            .append(" It says \"")
            .append(text.getKey())
            .append("\" in ")
            .append(text.getValue())
            .append(text.getValue() == 1 ? " line" : " lines")
            .append(isMark ? ": to mark these seats, use a separate column." : ".");
      }
    }
    return hasTaken
        ? result
            + " Such seats are for sale like all others, until you block or book them for an event."
        : result.toString();
  }
}
