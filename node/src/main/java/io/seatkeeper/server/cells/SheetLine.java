package io.seatkeeper.server.cells;

import java.util.List;

/**
 * A line of a table that somebody keeps.
 *
 * @param number as a spreadsheet or an editor counts it, from 1
 * @param cells trimmed; empty ones at the end may be missing
 */
public record SheetLine(int number, List<String> cells) {
  public SheetLine {
    cells = List.copyOf(cells);
  }

  /** What stands in a column; empty for nothing, and for a column below 0. */
  public String cell(int column) {
    return column < 0 || column >= cells.size() ? "" : cells.get(column);
  }

  public boolean isEmpty() {
    return width() == 0;
  }

  /** How many columns it has, down to the last one with a text. */
  public int width() {
    int width = cells.size();
    while (width > 0 && cells.get(width - 1).isEmpty()) {
      width--;
    }
    return width;
  }

  /** How many of its cells have a text. */
  public long filled() {
    long filled = 0;
    for (String cell : cells) {
      filled += cell.isEmpty() ? 0 : 1;
    }
    return filled;
  }
}
