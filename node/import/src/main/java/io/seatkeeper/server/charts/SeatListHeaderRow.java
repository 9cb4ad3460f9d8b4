package io.seatkeeper.server.charts;

import io.seatkeeper.server.cells.ColumnGuesser;
import io.seatkeeper.server.cells.SeatListColumnMapping;
import io.seatkeeper.server.cells.SeatListColumnMapping.Column;
import io.seatkeeper.server.cells.SeatPhrase;
import io.seatkeeper.server.cells.SheetRow;
import io.seatkeeper.server.cells.SymbolSeatPlan;
import io.seatkeeper.server.question.ListSample;
import io.seatkeeper.server.question.SeatListImportQuestion;
import io.seatkeeper.server.question.SeatListImportQuestion.Choice;
import io.seatkeeper.server.question.SeatListImportQuestion.Code;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The row at which a list's seats begin, and the meaning of its columns.
 *
 * @param header the line with the headers, counted from 0; -1 for none
 * @param isChosen whether somebody has said what the columns are, whatever the headers say
 */
record SeatListHeaderRow(int header, SeatListColumnMapping columns, boolean isChosen) {
  /** A title and some remarks may stand above the headers. */
  static final int MAX_SEARCH_ROWS = 30;

  static final String OPTION = "columns";

  /** Returns the index of the header row; -1 if there is none. */
  static int find(List<SheetRow> lines) {
    for (int line = 0; line < Math.min(MAX_SEARCH_ROWS, lines.size()); line++) {
      if (SeatListColumnMapping.of(lines.get(line)) != null) {
        return line;
      }
    }
    return -1;
  }

  /** Reads it; null, with a fault and a question, when it is not clear. */
  static @Nullable SeatListHeaderRow of(
      List<SheetRow> lines, SeatListImportOptions options, ImportErrors errors) {
    int found = find(lines);
    int header = found >= 0 ? found : guessHeaderIndex(lines);
    if (!options.columns().isEmpty()) {
      SeatListColumnMapping chosen = SeatListColumnMapping.fromOption(options.columns());
      if (!chosen.hasSeats() && !chosen.has(Column.CAPACITY)) {
        errors.add("", "", ImportError.Code.MISSING_FIELD, "Specify which column has the seats.");
        return null;
      }
      return new SeatListHeaderRow(header, chosen, true);
    }
    SeatListColumnMapping columns = found < 0 ? null : SeatListColumnMapping.of(lines.get(found));
    if (columns == null) {
      return inferWithoutHeaders(lines, header, errors);
    }
    SeatListAmbiguityDetector ambiguities =
        new SeatListAmbiguityDetector(lines.get(found), lines.subList(found + 1, lines.size()));
    SeatListAmbiguityDetector.Ambiguity doubt = ambiguities.findAmbiguity(columns);
    if (doubt != null) {
      SeatListImportQuestion question =
          doubt.question(SeatListSampler.sample(lines, found, doubt.proposal()));
      errors.setQuestion(question);
      if (options.asks()) {
        errors.add(
            "line " + lines.get(found).number(),
            "",
            ImportError.Code.UNCLEAR,
            doubt.message()
                + " Specify what the columns contain, as in columns="
                + question.proposal()
                + ", or write a clearer header.");
        return null;
      }
      errors.addNote(doubt.message() + " " + doubt.guess());
    }
    return new SeatListHeaderRow(found, columns, false);
  }

  /** A list without known headers is clear if a column says section, row and seat in words. */
  private static @Nullable SeatListHeaderRow inferWithoutHeaders(
      List<SheetRow> lines, int header, ImportErrors errors) {
    List<SheetRow> first = lines.stream().skip(header + 1L).limit(MAX_SEARCH_ROWS).toList();
    for (int column = 0; !first.isEmpty() && column < first.getFirst().width(); column++) {
      int at = column;
      if (first.stream().allMatch(line -> SeatPhrase.of(line.cell(at)) != null)) {
        SeatListColumnMapping named =
            header < 0
                ? SeatListColumnMapping.fromOption(List.of())
                : SeatListColumnMapping.fromHeaderNames(lines.get(header));
        return new SeatListHeaderRow(header, named.withColumn(Column.SEAT, List.of(at)), true);
      }
    }
    for (int line = 0; line < Math.min(MAX_SEARCH_ROWS, lines.size() - 1); line++) {
      SheetRow named = lines.get(line);
      String only = named.cell(named.width() - 1).replaceFirst("(?i)[ _-]?id$", "");
      if (SeatListColumnMapping.meaningOf(only) == Column.SEAT
          && lines.stream().skip(line).allMatch(each -> each.filledCellCount() <= 1)) {
        return new SeatListHeaderRow(
            line,
            SeatListColumnMapping.fromOption(List.of())
                .withColumn(Column.SEAT, List.of(named.width() - 1)),
            true);
      }
    }
    Set<String> marks = SymbolSeatPlan.findSymbols(lines);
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
    errors.add(
        lines.isEmpty() ? "" : "line " + lines.getFirst().number(),
        "",
        ImportError.Code.MISSING_FIELD,
        "No header line was found for the columns. Write headers such as Section, Row and Seat"
            + " above the seats.");
    if (!lines.isEmpty()) {
      errors.setQuestion(missingHeadersQuestion(lines, header));
    }
    return null;
  }

  private static SeatListImportQuestion missingHeadersQuestion(List<SheetRow> lines, int header) {
    SeatListColumnMapping named =
        header < 0
            ? SeatListColumnMapping.fromOption(List.of())
            : SeatListColumnMapping.fromHeaderNames(lines.get(header));
    SeatListColumnMapping guess =
        ColumnGuesser.guess(lines.subList(header + 1, lines.size()), named);
    ListSample sample = SeatListSampler.sample(lines, header, guess);
    return new SeatListImportQuestion(
        Code.NO_HEADERS,
        OPTION,
        String.join(",", sample.columns()),
        IntStream.rangeClosed(1, sample.columns().size()).boxed().toList(),
        Stream.concat(SeatListImportOptions.COLUMNS.stream(), Stream.of(""))
            .map(word -> new Choice(word, ""))
            .toList(),
        sample);
  }

  /** Finds unrecognised headers: a row of words with numbers below it; -1 if there is none. */
  private static int guessHeaderIndex(List<SheetRow> lines) {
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
