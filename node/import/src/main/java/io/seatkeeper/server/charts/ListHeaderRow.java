package io.seatkeeper.server.charts;

import io.seatkeeper.server.cells.ColumnGuesser;
import io.seatkeeper.server.cells.ListColumns;
import io.seatkeeper.server.cells.ListColumns.Column;
import io.seatkeeper.server.cells.SeatPhrase;
import io.seatkeeper.server.cells.SheetRow;
import io.seatkeeper.server.cells.SymbolSeatPlan;
import io.seatkeeper.server.question.ListQuestion;
import io.seatkeeper.server.question.ListQuestion.Choice;
import io.seatkeeper.server.question.ListQuestion.Code;
import io.seatkeeper.server.question.ListSample;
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
record ListHeaderRow(int header, ListColumns columns, boolean isChosen) {
  /** A title and some remarks may stand above the headers. */
  static final int WITHIN = 30;

  static final String OPTION = "columns";

  /** Where a sheet's headers are among its lines; -1 for nowhere. */
  static int find(List<SheetRow> lines) {
    for (int line = 0; line < Math.min(WITHIN, lines.size()); line++) {
      if (ListColumns.of(lines.get(line)) != null) {
        return line;
      }
    }
    return -1;
  }

  /** Reads it; null, with a fault and a question, when it is not clear. */
  static @Nullable ListHeaderRow of(
      List<SheetRow> lines, ListOptions options, ImportErrors errors) {
    int found = find(lines);
    int header = found >= 0 ? found : likely(lines);
    if (!options.columns().isEmpty()) {
      ListColumns chosen = ListColumns.chosen(options.columns());
      if (!chosen.hasSeats() && !chosen.has(Column.CAPACITY)) {
        errors.add("", "", ImportError.Code.MISSING_FIELD, "Specify which column has the seats.");
        return null;
      }
      return new ListHeaderRow(header, chosen, true);
    }
    ListColumns columns = found < 0 ? null : ListColumns.of(lines.get(found));
    if (columns == null) {
      return unnamed(lines, header, errors);
    }
    ListAmbiguities ambiguities =
        new ListAmbiguities(lines.get(found), lines.subList(found + 1, lines.size()));
    ListAmbiguities.Doubt doubt = ambiguities.in(columns);
    if (doubt != null) {
      ListQuestion question = doubt.question(ListSampler.sample(lines, found, doubt.proposal()));
      errors.ask(question);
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
      errors.note(doubt.message() + " " + doubt.guess());
    }
    return new ListHeaderRow(found, columns, false);
  }

  /** A list without known headers is clear if a column says section, row and seat in words. */
  private static @Nullable ListHeaderRow unnamed(
      List<SheetRow> lines, int header, ImportErrors errors) {
    List<SheetRow> first = lines.stream().skip(header + 1L).limit(WITHIN).toList();
    for (int column = 0; !first.isEmpty() && column < first.getFirst().width(); column++) {
      int at = column;
      if (first.stream().allMatch(line -> SeatPhrase.of(line.cell(at)) != null)) {
        ListColumns named =
            header < 0 ? ListColumns.chosen(List.of()) : ListColumns.named(lines.get(header));
        return new ListHeaderRow(header, named.with(Column.SEAT, List.of(at)), true);
      }
    }
    Set<String> marks = SymbolSeatPlan.signs(lines);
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
      errors.ask(withoutHeaders(lines, header));
    }
    return null;
  }

  private static ListQuestion withoutHeaders(List<SheetRow> lines, int header) {
    ListColumns named =
        header < 0 ? ListColumns.chosen(List.of()) : ListColumns.named(lines.get(header));
    ListColumns guess = ColumnGuesser.of(lines.subList(header + 1, lines.size()), named);
    ListSample sample = ListSampler.sample(lines, header, guess);
    return new ListQuestion(
        Code.NO_HEADERS,
        OPTION,
        String.join(",", sample.columns()),
        IntStream.rangeClosed(1, sample.columns().size()).boxed().toList(),
        Stream.concat(ListOptions.COLUMNS.stream(), Stream.of(""))
            .map(word -> new Choice(word, ""))
            .toList(),
        sample);
  }

  /** The line with headers that nobody knows: words alone, with numbers below them. */
  private static int likely(List<SheetRow> lines) {
    int width = lines.stream().limit(WITHIN).mapToInt(SheetRow::width).max().orElse(0);
    for (int line = 0; line < Math.min(WITHIN, lines.size() - 1); line++) {
      if (hasDigits(lines.get(line)) && lines.get(line).filled() >= Math.min(2, width)) {
        return -1;
      }
      if (lines.get(line).filled() >= Math.min(2, width) && hasDigits(lines.get(line + 1))) {
        return line;
      }
    }
    return -1;
  }

  private static boolean hasDigits(SheetRow line) {
    return line.cells().stream().anyMatch(cell -> cell.chars().anyMatch(Character::isDigit));
  }
}
