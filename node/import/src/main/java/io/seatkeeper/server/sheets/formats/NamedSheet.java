package io.seatkeeper.server.sheets.formats;

import io.seatkeeper.server.sheets.values.ExampleCollector;
import io.seatkeeper.server.sheets.values.SheetRow;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A visible sheet of a workbook.
 *
 * @param name empty for the only one of a text
 * @param hidden the numbers of its hidden rows
 */
public record NamedSheet(String name, List<SheetRow> lines, BitSet hidden) {
  /** The last row of a sheet in Excel and LibreOffice. */
  static final int MAX_ROW = 1 << 20;

  /**
   * Marks the hidden rows in a further column, so that an import asks about them as about any other
   * status.
   *
   * @param isHeader whether a row gets that column's heading
   */
  public NamedSheet withHiddenRowsInColumn(Predicate<SheetRow> isHeader) {
    int width = lines.stream().mapToInt(SheetRow::width).max().orElse(0);
    int minCells = Math.min(2, width);
    // A title with a second cell would no longer be one.
    Predicate<SheetRow> isMarked =
        row -> hidden.get(row.number()) && row.filledCellCount() >= minCells && !isHeader.test(row);
    if (width >= RowCollector.MAX_COLUMNS || lines.stream().noneMatch(isMarked)) {
      return this;
    }
    List<SheetRow> result = new ArrayList<>();
    boolean isBelowHeader = false;
    for (SheetRow row : lines) {
      if (isHeader.test(row)) {
        isBelowHeader = true;
        result.add(row.withCell(width, "Hidden"));
      } else if (isBelowHeader && isMarked.test(row)) {
        result.add(row.withCell(width, "hidden"));
      } else {
        // Below two headings, a row with one cell would pass for a title.
        result.add(isBelowHeader && width == 1 && !row.isEmpty() ? row.withCell(1, "shown") : row);
      }
    }
    return isBelowHeader ? new NamedSheet(name, result, new BitSet()) : this;
  }

  /** Adds a note that names the hidden rows. */
  public void reportHiddenRows(Consumer<String> notes) {
    ExampleCollector rows = new ExampleCollector();
    lines.stream()
        .filter(row -> hidden.get(row.number()))
        .forEach(row -> rows.add(() -> "line " + row.number()));
    rows.report(
        notes,
        "These rows are hidden or filtered out in the workbook, and were read too. To leave them"
            + " out, delete them");
  }
}
