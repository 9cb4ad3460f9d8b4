package io.seatkeeper.server.charts;

import io.seatkeeper.server.cells.ListColumns;
import io.seatkeeper.server.cells.ListColumns.Column;
import io.seatkeeper.server.cells.SeatNames;
import io.seatkeeper.server.cells.SheetLine;
import org.jspecify.annotations.Nullable;

/**
 * Counts the places of a list while its lines come in, so that one with too many is not kept and
 * understood first. Only lines count that have a place whatever is made of the list later: those
 * with a number where the seats are. {@link SeatListReader} counts the others.
 */
final class SurePlaces {
  private final boolean isRead;
  private @Nullable ListColumns columns;
  private int lines;
  private int places;

  /**
   * Begins before the first line of a sheet. Nothing counts where somebody has said what the
   * columns are, or that another sheet has the seats.
   *
   * @param isSeen whether it is one that people see
   * @param sheet what it is called
   */
  SurePlaces(boolean isSeen, String sheet, ListOptions options) {
    this.isRead =
        isSeen
            && options.columns().isEmpty()
            && (options.sheet().isEmpty()
                || options.sheet().equals(ListOptions.ALL_SHEETS)
                || options.sheet().equals(sheet));
  }

  /**
   * Looks at the next line.
   *
   * @throws LineIntake.TooMuchException when there are more places than a house has
   */
  void count(SheetLine line) throws LineIntake.TooMuchException {
    if (!isRead) {
      return;
    }
    ListColumns named = columns == null && lines >= ListHead.WITHIN ? null : ListColumns.of(line);
    lines++;
    if (named != null) {
      columns = named;
    } else if (columns != null
        && SeatNames.isNumber(line.cell(columns.at(Column.SEAT)))
        && !SeatListReader.isTotal(line)) {
      places++;
      SeatListReader.requirePlaces(places, line);
    }
  }
}
