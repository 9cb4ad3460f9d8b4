package io.seatkeeper.server.charts.seatlist.columns;

import io.seatkeeper.server.sheets.columns.CellWords;
import io.seatkeeper.server.sheets.columns.ColumnAnswer;
import io.seatkeeper.server.sheets.values.SeatListColumnMapping;
import io.seatkeeper.server.sheets.values.SeatListColumnMapping.Column;
import io.seatkeeper.server.sheets.values.SeatRangeCell;
import io.seatkeeper.server.sheets.values.SheetRow;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the seats and the yes-or-no cells of a seat list's line. */
public final class SeatListCells {
  private static final int MAX_DIGITS = 6;

  private List<ColumnAnswer> answers = List.of();

  /** Whether seats are named by words, so that Nan or None can be one of them. */
  private final boolean hasNamedSeats;

  public SeatListCells(List<SheetRow> seatRows, SeatListColumnMapping columns) {
    int seat = columns.indexOf(Column.SEAT);
    this.hasNamedSeats = seatRows.stream().anyMatch(line -> isName(line.cell(seat)));
  }

  /** Takes the answers for the columns of the next lines. */
  public void setAnswers(List<ColumnAnswer> next) {
    answers = next;
  }

  private static boolean isName(String cell) {
    return cell.length() > 1
        && CellWords.isWord(cell)
        && !CellWords.isPlaceholder(cell)
        && !SeatRangeCell.isAisle(cell);
  }

  /** The seats of a line, however it says them; empty for none. */
  public String seats(SeatListColumnMapping columns, SheetRow row) {
    String seat = columns.cell(row, Column.SEAT);
    if (!seat.isEmpty() && (!CellWords.isPlaceholder(seat) || isMeant(seat, columns, row))) {
      return seat;
    }
    String from = CellWords.withoutPlaceholder(columns.cell(row, Column.FROM));
    String to = CellWords.withoutPlaceholder(columns.cell(row, Column.TO));
    String count = count(columns, row);
    int first = parse(from);
    int last = parse(to);
    int quantity = parse(count);
    if (!from.isEmpty() && !to.isEmpty()) {
      boolean skipsEveryOther = quantity > 1 && first >= 0 && last - first == 2 * (quantity - 1);
      return from + "-" + to + (!skipsEveryOther ? "" : first % 2 == 0 ? " even" : " odd");
    }
    if (count.isEmpty() || quantity == 0) {
      return "";
    }
    if (quantity > 0 && first >= 0) {
      return first + "-" + (first + quantity - 1);
    }
    return quantity > 0 && last >= quantity ? (last - quantity + 1) + "-" + last : "1-" + count;
  }

  private boolean isMeant(String seat, SeatListColumnMapping columns, SheetRow row) {
    return hasNamedSeats && CellWords.isWord(seat) && columns.cell(row, Column.CAPACITY).isEmpty();
  }

  /** The sum of the count columns, or the first of their cells that is no number. */
  static String count(SeatListColumnMapping columns, SheetRow row) {
    int sum = -1;
    for (int column : columns.indexesOf(Column.COUNT)) {
      String cell = CellWords.withoutPlaceholder(row.cell(column));
      if (parse(cell) >= 0) {
        sum = Math.max(0, sum) + parse(cell);
      } else if (!cell.isEmpty()) {
        return cell;
      }
    }
    return sum < 0 ? "" : Integer.toString(sum);
  }

  /** -1 for anything but a number. */
  static int parse(String cell) {
    return SeatRangeCell.isNumber(cell) && cell.length() <= MAX_DIGITS
        ? Integer.parseInt(cell)
        : -1;
  }

  /** A word that nobody has answered counts as yes. */
  public boolean isMarked(SeatListColumnMapping columns, SheetRow row, Column column) {
    int at = columns.indexOf(column);
    if (at < 0) {
      return false;
    }
    String cell = row.cell(at);
    return !Boolean.FALSE.equals(read(at, cell, SeatListVocabulary.readMark(cell)));
  }

  /** Whether an answer for a status column leaves the line out. */
  public boolean isLeftOut(SeatListColumnMapping columns, SheetRow row) {
    for (int at : columns.indexesOf(Column.STATUS)) {
      if (Boolean.FALSE.equals(read(at, row.cell(at), null))) {
        return true;
      }
    }
    return false;
  }

  private @Nullable Boolean read(int column, String cell, @Nullable Boolean known) {
    return column < answers.size() ? answers.get(column).read(cell, known) : known;
  }
}
