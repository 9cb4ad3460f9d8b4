package io.seatkeeper.server.charts;

import io.seatkeeper.server.cells.ListColumns;
import io.seatkeeper.server.cells.ListColumns.Column;
import io.seatkeeper.server.cells.SeatNames;
import io.seatkeeper.server.cells.SheetLine;
import io.seatkeeper.server.sheets.LineIntake;
import io.seatkeeper.server.sheets.SheetWatch;
import org.jspecify.annotations.Nullable;

/**
 * Counts the places of a list while its lines come in, so that one with too many is not kept and
 * understood first. Only lines count that have a place whatever is made of the list later: those
 * with a number where the seats are. {@link SeatListReader} counts the others.
 */
final class SurePlaces implements SheetWatch {
  private final boolean isRead;
  private @Nullable ListColumns columns;
  private int lines;
  private int places;

  /**
   * Begins before the first line of a sheet. Nothing counts where somebody has said what the
   * columns are, or that another sheet has the seats.
   *
   * @param sheet what it is called; empty for the only one of a text
   */
  SurePlaces(String sheet, ListOptions options) {
    this.isRead =
        options.columns().isEmpty()
            && (sheet.isEmpty()
                || options.sheet().isEmpty()
                || options.sheet().equals(ListOptions.ALL_SHEETS)
                || options.sheet().equals(sheet));
  }

  /**
   * Looks at the next line.
   *
   * @throws LineIntake.TooMuchException when there are more places than a house has
   */
  @Override
  public void count(SheetLine line) throws LineIntake.TooMuchException {
    if (!isRead) {
      return;
    }
    ListColumns named = columns == null && lines >= ListHead.WITHIN ? null : ListColumns.of(line);
    lines++;
    if (named != null) {
      columns = named;
    } else if (columns != null
        && SeatNames.isNumber(line.cell(columns.at(Column.SEAT)))
        && !line.isTotal()) {
      places++;
      SeatListReader.requirePlaces(places, line);
    }
  }
}
