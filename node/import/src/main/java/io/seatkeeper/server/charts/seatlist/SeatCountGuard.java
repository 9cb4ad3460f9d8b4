package io.seatkeeper.server.charts.seatlist;

import io.seatkeeper.server.sheets.formats.RowCollector;
import io.seatkeeper.server.sheets.formats.RowInspector;
import io.seatkeeper.server.sheets.values.SeatListColumnMapping;
import io.seatkeeper.server.sheets.values.SeatListColumnMapping.Column;
import io.seatkeeper.server.sheets.values.SeatRangeCell;
import io.seatkeeper.server.sheets.values.SheetRow;
import org.jspecify.annotations.Nullable;

/**
 * Counts a list's seats while its rows are read, so that an oversized list is rejected before it is
 * stored and parsed. Only rows that are certain to hold a seat count: those with a number in the
 * seat column. {@link SeatListReader} counts the others.
 */
final class SeatCountGuard implements RowInspector {
  private final boolean isRead;
  private @Nullable SeatListColumnMapping columns;
  private int lines;
  private int places;

  /**
   * Begins before the first line of a sheet. Nothing counts where somebody has said what the
   * columns are, or that another sheet has the seats.
   *
   * @param sheet what it is called; empty for the only one of a text
   */
  SeatCountGuard(String sheet, SeatListImportOptions options) {
    this.isRead =
        options.columns().isEmpty()
            && (sheet.isEmpty()
                || options.sheet().isEmpty()
                || options.sheet().equals(SeatListImportOptions.ALL_SHEETS)
                || options.sheet().equals(sheet));
  }

  /**
   * Counts a row.
   *
   * @throws RowCollector.TooMuchException if there are more places than a venue may have
   */
  @Override
  public void count(SheetRow row) throws RowCollector.TooMuchException {
    if (!isRead) {
      return;
    }
    SeatListColumnMapping mapping =
        columns == null && lines >= SeatListHeaderRow.MAX_SEARCH_ROWS
            ? null
            : SeatListColumnMapping.of(row);
    lines++;
    if (mapping != null) {
      columns = mapping;
    } else if (columns != null
        && SeatRangeCell.isNumber(row.cell(columns.indexOf(Column.SEAT)))
        && !row.isTotal()) {
      places++;
      SeatListReader.checkPlaceLimit(places, row);
    }
  }
}
