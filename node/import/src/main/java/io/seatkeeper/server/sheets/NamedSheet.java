package io.seatkeeper.server.sheets;

import io.seatkeeper.server.cells.ExampleCollector;
import io.seatkeeper.server.cells.SheetRow;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;

/**
 * A visible sheet of a workbook.
 *
 * @param name empty for the only one of a text
 * @param hidden the numbers of its hidden rows
 */
public record NamedSheet(String name, List<SheetRow> lines, BitSet hidden) {
  /** The last row of a sheet in Excel and LibreOffice. */
  static final int MAX_ROW = 1 << 20;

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
