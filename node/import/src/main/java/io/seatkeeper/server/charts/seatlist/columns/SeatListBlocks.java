package io.seatkeeper.server.charts.seatlist.columns;

import io.seatkeeper.server.sheets.columns.ColumnAnswer;
import io.seatkeeper.server.sheets.values.SeatListColumnMapping;
import io.seatkeeper.server.sheets.values.SheetRow;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Presents a seat list whose blocks or sheets have different header rows as one table, so that one
 * answer covers them all. The first header's columns keep their places, and new ones are appended.
 */
public final class SeatListBlocks {
  private final List<String> headings = new ArrayList<>();
  private final List<String> meanings = new ArrayList<>();
  private final List<SheetRow> seatRows = new ArrayList<>();

  /** The table's columns, by meaning or else by heading. */
  private final Map<String, Integer> byName = new HashMap<>();

  /** For each later header row, where its columns are in the table. */
  private final Map<List<String>, List<Integer>> places = new HashMap<>();

  private final int headerLine;
  private final int firstWidth;

  /**
   * @param first the first header row; empty for none
   * @param rows all lines below it
   * @param followsHeaders false to read every block by the first one's columns
   */
  public SeatListBlocks(
      SheetRow first, SeatListColumnMapping columns, List<SheetRow> rows, boolean followsHeaders) {
    headerLine = first.number();
    int width = Math.max(first.width(), rows.stream().mapToInt(SheetRow::width).max().orElse(0));
    List<String> meanings = columns.optionValues(width);
    for (int column = 0; column < meanings.size(); column++) {
      append(first, meanings, column);
    }
    firstWidth = meanings.size();
    List<Integer> current = List.of();
    for (SheetRow row : rows) {
      SeatListColumnMapping mapping = row.isEmpty() ? null : SeatListColumnMapping.of(row);
      if (mapping != null && followsHeaders) {
        current =
            row.cells().equals(first.cells())
                ? List.of()
                : places.computeIfAbsent(row.cells(), _ -> place(row, mapping));
      } else if (mapping == null
          && !row.isTotal()
          && row.filledCellCount() >= Math.clamp(first.width(), 1, 2)) {
        seatRows.add(current.isEmpty() ? row : rearrange(row, current));
      }
    }
  }

  private static String nameOf(SheetRow header, List<String> meanings, int column) {
    String heading = header.cell(column).toLowerCase(Locale.ROOT);
    return !meanings.get(column).isEmpty()
        ? "=" + meanings.get(column)
        : heading.isEmpty() ? "#" + column : " " + heading;
  }

  private int append(SheetRow header, List<String> ownMeanings, int column) {
    byName.putIfAbsent(nameOf(header, ownMeanings, column), headings.size());
    headings.add(header.cell(column));
    meanings.add(ownMeanings.get(column));
    return headings.size() - 1;
  }

  /** -1 for a column that the table has no room for. */
  private List<Integer> place(SheetRow header, SeatListColumnMapping mapping) {
    List<String> values = mapping.optionValues(header.width());
    List<Integer> at = new ArrayList<>();
    for (int column = 0; column < values.size(); column++) {
      Integer knownColumn = byName.get(nameOf(header, values, column));
      if (knownColumn != null && !at.contains(knownColumn)) {
        at.add(knownColumn);
      } else {
        boolean fits = headings.size() < ColumnAnswer.MAX_COLUMNS || !values.get(column).isEmpty();
        at.add(fits ? append(header, values, column) : -1);
      }
    }
    return at;
  }

  private static SheetRow rearrange(SheetRow row, List<Integer> at) {
    List<String> cells = new ArrayList<>(Collections.nCopies(Collections.max(at) + 1, ""));
    IntStream.range(0, at.size())
        .filter(column -> at.get(column) >= 0)
        .forEach(column -> cells.set(at.get(column), row.cell(column)));
    return new SheetRow(row.number(), cells);
  }

  public SheetRow headings() {
    return new SheetRow(headerLine, headings);
  }

  /** The meaning of each column by its heading. */
  public List<String> meanings() {
    return Collections.unmodifiableList(meanings);
  }

  /** Without titles, totals and headers, which say nothing about a column's values. */
  public List<SheetRow> seatRows() {
    return Collections.unmodifiableList(seatRows);
  }

  /** Translates the answers for the table to the columns below one header row. */
  public List<ColumnAnswer> answersBelow(SheetRow header, List<ColumnAnswer> answers) {
    List<Integer> at = places.get(header.cells());
    return at == null
        ? answers.subList(0, Math.min(answers.size(), firstWidth))
        : at.stream()
            .map(place ->
                place < 0 || place >= answers.size() ? ColumnAnswer.IGNORED : answers.get(place))
            .toList();
  }
}
