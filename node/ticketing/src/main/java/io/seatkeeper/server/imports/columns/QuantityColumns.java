package io.seatkeeper.server.imports.columns;

import static io.seatkeeper.server.imports.columns.ImportColumnKind.COUNT;

import io.seatkeeper.server.charts.drawing.ImportError;
import io.seatkeeper.server.sheets.values.SheetRow;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads a row's quantity from one column, or from one for each ticket type.
 *
 * @param isConfirmed whether a person was asked about the columns or has named them. Only then do
 *     several columns add up, and can a quantity be 0
 */
public record QuantityColumns(ListCells list, boolean isConfirmed) {

  /** The quantity in one column. */
  public record Share(String heading, int quantity) {}

  /** Empty if the row does not say, or after reporting an invalid cell. */
  public List<Share> read(SheetRow row, int max, ListImportReport report) {
    List<Share> shares = new ArrayList<>();
    for (int column : filledColumns(row)) {
      String cell = list.text(row, column, COUNT);
      if (!isConfirmed && ListCells.parseWhole(cell) == 0) {
        report.addError(
            row.number(),
            cell,
            ImportError.Code.UNCLEAR,
            ("A 0 in column %s may mean no tickets, or no additional guests. Omit ask=false to be"
                    + " asked, or specify the column as count or companions.")
                .formatted(list.header(column)));
        return List.of();
      }
      Integer count =
          ListCells.parseCount(row, cell, list.header(column), isConfirmed ? 0 : 1, max, report);
      if (count == null) {
        return List.of();
      }
      shares.add(new Share(list.header(column), count));
    }
    return shares;
  }

  /** The sum of a row's valid quantities; -1 if it has none. */
  public long sum(SheetRow row) {
    return filledColumns(row).stream()
        .mapToLong(column -> ListCells.parseWhole(list.text(row, column, COUNT)))
        .reduce((first, other) -> Math.min(first, other) < 0 ? -1 : first + other)
        .orElse(-1);
  }

  private List<Integer> filledColumns(SheetRow row) {
    return list.indexesOf(COUNT).stream()
        .filter(column -> !list.text(row, column, COUNT).isEmpty())
        .limit(isConfirmed ? Long.MAX_VALUE : 1)
        .toList();
  }
}
