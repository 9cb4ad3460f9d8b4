package io.seatkeeper.server.question;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A preview of the first rows of a seat list, as they were parsed. */
@Json
@ResponseSchema("A preview of how the first rows of a seat list were parsed.")
public record ListSample(
    @ApiDoc("The detected meaning of each column, using the values of `columns`; empty for none.")
        List<String> columns,
    @ApiDoc("The first rows, including headers.") List<Line> lines,
    @ApiDoc("Unless `ask` is `false`, the values of the columns that can change what is imported.")
        @Nullable List<ColumnValues> values,
    @ApiDoc("Present if the answers for an earlier list with the same columns were used.")
        @Nullable Boolean remembered) {

  /** A row, with its number in the spreadsheet. */
  @Json
  public record Line(
      @ApiDoc("The row number, starting at 1.") int number,
      @ApiDoc("The text of each cell.") List<String> cells) {
    public Line {
      cells = List.copyOf(cells);
    }
  }

  /** The most frequent values of a column. */
  @Json
  @ResponseSchema
  public record ColumnValues(
      @ApiDoc("The column, numbered from 1.") int column,
      @ApiDoc("Its heading; empty for none.") String heading,
      @ApiDoc("Its values. Together they cover every row.") List<ColumnValue> values) {}

  /** A value, with the rows that have it. */
  @Json
  @ResponseSchema
  public record ColumnValue(
      @ApiDoc("Its name in `columns`: empty for empty cells, and `*` for all unlisted values.")
          String key,
      @ApiDoc("The value as written; for `*`, an example.") String text,
      @ApiDoc("The number of rows that have it.") int rows,
      @ApiDoc("How it is read in a status or yes-or-no column; absent in other columns.")
          @Nullable Boolean yes) {}

  public ListSample {
    columns = List.copyOf(columns);
    lines = List.copyOf(lines);
  }
}
