package io.seatkeeper.server.question;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;

/** A preview of the first rows of a seat list, as they were parsed. */
@Json
@ResponseSchema("A preview of how the first rows of a seat list were parsed.")
public record ListSample(
    @ApiDoc("The detected meaning of each column, using the values of `columns`; empty for none.")
        List<String> columns,
    @ApiDoc("The first rows, including headers.") List<Line> lines) {

  /** A row, with its number in the spreadsheet. */
  @Json
  public record Line(
      @ApiDoc("The row number, starting at 1.") int number,
      @ApiDoc("The text of each cell.") List<String> cells) {
    public Line {
      cells = List.copyOf(cells);
    }
  }

  public ListSample {
    columns = List.copyOf(columns);
    lines = List.copyOf(lines);
  }
}
