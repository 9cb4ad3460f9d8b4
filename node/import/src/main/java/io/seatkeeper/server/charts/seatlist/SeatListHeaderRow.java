package io.seatkeeper.server.charts.seatlist;

import io.seatkeeper.server.charts.drawing.ImportError;
import io.seatkeeper.server.charts.drawing.ImportErrors;
import io.seatkeeper.server.charts.seatlist.columns.SeatListVocabulary;
import io.seatkeeper.server.charts.spreadsheetplan.MarkedSeatPlan;
import io.seatkeeper.server.sheets.columns.ColumnAnswer;
import io.seatkeeper.server.sheets.values.ColumnGuesser;
import io.seatkeeper.server.sheets.values.SeatListColumnMapping;
import io.seatkeeper.server.sheets.values.SeatListColumnMapping.Column;
import io.seatkeeper.server.sheets.values.SeatPhrase;
import io.seatkeeper.server.sheets.values.SheetRow;
import io.seatkeeper.server.sheets.values.TakenSeatWords;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The row at which a list's seats begin, and the meaning of its columns.
 *
 * @param header the line with the headers, counted from 0; -1 for none
 * @param isChosen whether the columns were found by their values, whatever any headers say
 * @param isGuessed whether the columns were only guessed from their values
 */
record SeatListHeaderRow(
    int header, SeatListColumnMapping columns, boolean isChosen, boolean isGuessed) {
  /** A title and some remarks may stand above the headers. */
  static final int MAX_SEARCH_ROWS = 30;

  static final String NO_HEADERS =
      "No header line was found for the columns. Write headers such as Section, Row and Seat"
          + " above the seats.";

  /** Returns the index of the header row; -1 if there is none. */
  static int find(List<SheetRow> lines) {
    for (int line = 0; line < Math.min(MAX_SEARCH_ROWS, lines.size()); line++) {
      if (SeatListColumnMapping.of(lines.get(line)) != null) {
        return line;
      }
    }
    return -1;
  }

  /** Finds it; null, with a fault, if the list has nothing to ask about. */
  static @Nullable SeatListHeaderRow of(
      List<SheetRow> lines, SeatListImportOptions options, ImportErrors errors) {
    int index = find(lines);
    SeatListColumnMapping columns = index < 0 ? null : SeatListColumnMapping.of(lines.get(index));
    if (columns != null) {
      return new SeatListHeaderRow(index, columns, false, false);
    }
    int header = guessHeaderIndex(lines);
    return options.columns().isEmpty() || lines.isEmpty()
        ? inferWithoutHeaders(lines, header, errors)
        : guessColumns(lines, header);
  }

  /** A list without known headers is clear if a column says section, row and seat in words. */
  private static @Nullable SeatListHeaderRow inferWithoutHeaders(
      List<SheetRow> lines, int header, ImportErrors errors) {
    List<SheetRow> first = lines.stream().skip(header + 1L).limit(MAX_SEARCH_ROWS).toList();
    for (int column = 0; !first.isEmpty() && column < first.getFirst().width(); column++) {
      int at = column;
      if (first.stream().allMatch(line -> SeatPhrase.of(line.cell(at)) != null)) {
        SeatListColumnMapping mapping =
            header < 0
                ? SeatListColumnMapping.fromOption(List.of())
                : SeatListColumnMapping.fromHeaderNames(lines.get(header));
        return new SeatListHeaderRow(
            header, mapping.withColumn(Column.SEAT, List.of(at)), true, false);
      }
    }
    for (int line = 0; line < Math.min(MAX_SEARCH_ROWS, lines.size() - 1); line++) {
      SheetRow headerRow = lines.get(line);
      String heading = headerRow.cell(headerRow.width() - 1).replaceFirst("(?i)[ _-]?id$", "");
      if (SeatListColumnMapping.meaningOf(heading) == Column.SEAT
          && lines.stream().skip(line).allMatch(row -> row.filledCellCount() <= 1)) {
        return new SeatListHeaderRow(
            line,
            SeatListColumnMapping.fromOption(List.of())
                .withColumn(Column.SEAT, List.of(headerRow.width() - 1)),
            true,
            false);
      }
    }
    Set<String> marks = MarkedSeatPlan.findSymbols(lines);
    if (!marks.isEmpty()) {
      errors.add(
          "",
          "",
          ImportError.Code.MISSING_FIELD,
          "This is a plan whose cells contain only "
              + String.join(" or ", marks)
              + ", with no explanation. Write each seat's number in its cell, and leave the other"
              + " cells empty.");
      return null;
    }
    if (lines.stream().allMatch(SheetRow::isEmpty)) {
      errors.add("", "", ImportError.Code.MISSING_FIELD, NO_HEADERS);
      return null;
    }
    return guessColumns(lines, header);
  }

  /** Always names a column for the seats, so that the guess is an answer that can be sent. */
  private static SeatListHeaderRow guessColumns(List<SheetRow> lines, int header) {
    SeatListColumnMapping mapping =
        header < 0
            ? SeatListColumnMapping.fromOption(List.of())
            : SeatListColumnMapping.fromHeaderNames(lines.get(header));
    List<SheetRow> rowsBelow = lines.subList(header + 1, lines.size());
    SeatListColumnMapping boundedMapping =
        header < 0 ? null : SeatListVocabulary.withRowBounds(lines.get(header), rowsBelow, mapping);
    SeatListColumnMapping guess =
        ColumnGuesser.guess(rowsBelow, boundedMapping == null ? mapping : boundedMapping);
    int category = mapping.has(Column.CATEGORY) ? -1 : guess.indexOf(Column.CATEGORY);
    if (category >= 0
        && rowsBelow.stream().anyMatch(row -> TakenSeatWords.is(row.cell(category)))) {
      guess = guess.withColumn(null, List.of(category));
    }
    int last = Math.clamp(lines.getLast().width() - 1, 0, ColumnAnswer.MAX_COLUMNS - 1);
    return new SeatListHeaderRow(
        header,
        guess.hasSeats() ? guess : guess.withColumn(Column.SEAT, List.of(last)),
        true,
        true);
  }

  /** Finds unrecognised headers: a row of words with numbers below it; -1 if there is none. */
  static int guessHeaderIndex(List<SheetRow> lines) {
    int width = lines.stream().limit(MAX_SEARCH_ROWS).mapToInt(SheetRow::width).max().orElse(0);
    for (int line = 0; line < Math.min(MAX_SEARCH_ROWS, lines.size() - 1); line++) {
      if (hasDigits(lines.get(line)) && lines.get(line).filledCellCount() >= Math.min(2, width)) {
        return -1;
      }
      if (lines.get(line).filledCellCount() >= Math.min(2, width)
          && hasDigits(lines.get(line + 1))) {
        return line;
      }
    }
    return -1;
  }

  private static boolean hasDigits(SheetRow line) {
    return line.cells().stream().anyMatch(cell -> cell.chars().anyMatch(Character::isDigit));
  }
}
