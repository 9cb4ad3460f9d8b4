package io.seatkeeper.server.charts;

import io.seatkeeper.server.cells.ListColumns;
import io.seatkeeper.server.cells.ListColumns.Column;
import io.seatkeeper.server.cells.ListGuess;
import io.seatkeeper.server.cells.PlacePhrase;
import io.seatkeeper.server.cells.SheetLine;
import io.seatkeeper.server.cells.SignPlan;
import io.seatkeeper.server.charts.ListQuestion.Choice;
import io.seatkeeper.server.charts.ListQuestion.Code;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where the seats of a list begin, and what its columns are.
 *
 * @param header the line with the headers, counted from 0; -1 for none
 * @param isChosen whether somebody has said what the columns are, whatever the headers say
 */
record ListHead(int header, ListColumns columns, boolean isChosen) {
  /** A title and some remarks may stand above the headers. */
  static final int WITHIN = 30;

  static final String OPTION = "columns";

  /** Where a sheet's headers are among its lines; -1 for nowhere. */
  static int find(List<SheetLine> lines) {
    for (int line = 0; line < Math.min(WITHIN, lines.size()); line++) {
      if (ListColumns.of(lines.get(line)) != null) {
        return line;
      }
    }
    return -1;
  }

  /** Reads it; null, with a fault and a question, when it is not clear. */
  static @Nullable ListHead of(List<SheetLine> lines, ListOptions options, Faults faults) {
    int found = find(lines);
    int header = found >= 0 ? found : likely(lines);
    if (!options.columns().isEmpty()) {
      ListColumns chosen = ListColumns.chosen(options.columns());
      if (!chosen.hasSeats() && !chosen.has(Column.CAPACITY)) {
        faults.add("", "", Fault.Code.MISSING_FIELD, "Say which column has the seats.");
        return null;
      }
      return new ListHead(header, chosen, true);
    }
    ListColumns columns = found < 0 ? null : ListColumns.of(lines.get(found));
    if (columns == null) {
      return unnamed(lines, header, faults);
    }
    ListDoubts doubts = new ListDoubts(lines.get(found), lines.subList(found + 1, lines.size()));
    ListDoubts.Doubt doubt = doubts.in(columns);
    if (doubt != null) {
      ListQuestion question = doubt.question(ListSample.of(lines, found, doubt.proposal()));
      faults.ask(question);
      if (options.asks()) {
        faults.add(
            "line " + lines.get(found).number(),
            "",
            Fault.Code.UNCLEAR,
            doubt.message()
                + " Say what the columns have, as in columns="
                + question.proposal()
                + ", or write a clearer header.");
        return null;
      }
      faults.note(doubt.message() + " " + doubt.guess());
    }
    return new ListHead(found, columns, false);
  }

  /** A list without known headers is clear if a column says section, row and seat in words. */
  private static @Nullable ListHead unnamed(List<SheetLine> lines, int header, Faults faults) {
    List<SheetLine> first = lines.stream().skip(header + 1L).limit(WITHIN).toList();
    for (int column = 0; !first.isEmpty() && column < first.getFirst().width(); column++) {
      int at = column;
      if (first.stream().allMatch(line -> PlacePhrase.of(line.cell(at)) != null)) {
        ListColumns named =
            header < 0 ? ListColumns.chosen(List.of()) : ListColumns.named(lines.get(header));
        return new ListHead(header, named.with(Column.SEAT, List.of(at)), true);
      }
    }
    Set<String> marks = SignPlan.signs(lines);
    if (!marks.isEmpty()) {
      faults.add(
          "",
          "",
          Fault.Code.MISSING_FIELD,
          "This is a plan whose cells say only "
              + String.join(" or ", marks)
              + ", and not what that means. Write each seat's number into its cell, and leave the"
              + " other cells empty.");
      return null;
    }
    faults.add(
        lines.isEmpty() ? "" : "line " + lines.getFirst().number(),
        "",
        Fault.Code.MISSING_FIELD,
        "No line says what the columns are. Write headers such as Section, Row and Seat above the"
            + " seats.");
    if (!lines.isEmpty()) {
      faults.ask(withoutHeaders(lines, header));
    }
    return null;
  }

  private static ListQuestion withoutHeaders(List<SheetLine> lines, int header) {
    ListColumns named =
        header < 0 ? ListColumns.chosen(List.of()) : ListColumns.named(lines.get(header));
    ListColumns guess = ListGuess.of(lines.subList(header + 1, lines.size()), named);
    ListSample sample = ListSample.of(lines, header, guess);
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
  private static int likely(List<SheetLine> lines) {
    int width = lines.stream().limit(WITHIN).mapToInt(SheetLine::width).max().orElse(0);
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

  private static boolean hasDigits(SheetLine line) {
    return line.cells().stream().anyMatch(cell -> cell.chars().anyMatch(Character::isDigit));
  }
}
