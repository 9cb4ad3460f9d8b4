package io.seatkeeper.server.sheets.values;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * A row of an imported table.
 *
 * @param number as a spreadsheet or an editor counts it, from 1
 * @param cells trimmed; empty ones at the end may be missing
 */
public record SheetRow(int number, List<String> cells) {
  private static final Set<String> TOTALS =
      Set.of("total", "totals", "sum", "summe", "gesamt", "somme", "totale", "suma", "totaux");

  private static final String FIRST_LETTERS = "GSTgst";
  private static final int MAX_TOTAL_LENGTH = 8;

  public SheetRow {
    cells = List.copyOf(cells);
  }

  /** Returns an empty string for a column out of range. */
  public String cell(int column) {
    return column < 0 || column >= cells.size() ? "" : cells.get(column);
  }

  /** The same with a text in a column. */
  public SheetRow withCell(int column, String text) {
    List<String> newCells = new ArrayList<>(cells);
    newCells.addAll(Collections.nCopies(Math.max(0, column + 1 - cells.size()), ""));
    newCells.set(column, text);
    return new SheetRow(number, newCells);
  }

  public boolean isEmpty() {
    return width() == 0;
  }

  /** Returns the number of columns up to the last non-empty one. */
  public int width() {
    int width = cells.size();
    while (width > 0 && cells.get(width - 1).isEmpty()) {
      width--;
    }
    return width;
  }

  /** Whether it sums up the lines above. */
  public boolean isTotal() {
    for (String cell : cells) {
      if (!cell.isEmpty()) {
        return FIRST_LETTERS.indexOf(cell.charAt(0)) >= 0
            && cell.length() <= MAX_TOTAL_LENGTH
            && TOTALS.contains(cell.toLowerCase(Locale.ROOT).replace(":", ""));
      }
    }
    return false;
  }

  public long filledCellCount() {
    long count = 0;
    for (String cell : cells) {
      count += cell.isEmpty() ? 0 : 1;
    }
    return count;
  }
}
