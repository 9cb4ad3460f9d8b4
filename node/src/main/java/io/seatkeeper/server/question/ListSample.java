package io.seatkeeper.server.question;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.cells.DateCorruptedRange;
import io.seatkeeper.server.cells.ListColumns;
import io.seatkeeper.server.cells.SheetRow;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;

/** The beginning of a seat list as it was read, for people to look at. */
@Json
@ResponseSchema("How the beginning of a seat list was read.")
public record ListSample(
    @ApiDoc("What each column was taken for, in the words of `columns`; empty for nothing.")
        List<String> columns,
    @ApiDoc("The first lines, headers included.") List<Line> lines) {
  private static final int MOST_LINES = 6;
  private static final int MOST_COLUMNS = 40;
  private static final int LONGEST_CELL = 80;

  /** A line, by the number that a spreadsheet has for it. */
  @Json
  public record Line(
      @ApiDoc("The line, counted from 1.") int number,
      @ApiDoc("The texts in it.") List<String> cells) {
    /** Keeps its own list. */
    public Line {
      cells = List.copyOf(cells);
    }
  }

  /** Keeps its own lists. */
  public ListSample {
    columns = List.copyOf(columns);
    lines = List.copyOf(lines);
  }

  /** The lines from one on, headers included. */
  public static ListSample of(List<SheetRow> lines, int from, ListColumns columns) {
    List<SheetRow> first =
        lines.stream()
            .skip(Math.max(0, from))
            .filter(line -> !line.isEmpty())
            .limit(MOST_LINES)
            .toList();
    int width = Math.min(MOST_COLUMNS, first.stream().mapToInt(SheetRow::width).max().orElse(0));
    return new ListSample(
        columns.words(width),
        first.stream()
            .map(
                line ->
                    new Line(
                        line.number(),
                        line.cells().stream().limit(width).map(ListSample::shown).toList()))
            .toList());
  }

  private static String shown(String cell) {
    String text = DateCorruptedRange.shown(cell);
    return text.length() > LONGEST_CELL ? text.substring(0, LONGEST_CELL) + "…" : text;
  }
}
