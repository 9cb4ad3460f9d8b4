package io.seatkeeper.server.question;

import io.avaje.jsonb.Json;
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
}
