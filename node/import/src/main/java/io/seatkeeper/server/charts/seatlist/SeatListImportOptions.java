package io.seatkeeper.server.charts.seatlist;

import io.seatkeeper.server.sheets.columns.AnswerMemory;
import io.seatkeeper.server.sheets.columns.Asking;
import io.seatkeeper.server.sheets.columns.ColumnAnswer;
import io.seatkeeper.server.sheets.values.SeatListColumnMapping.Column;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The caller's options for reading a seat list.
 *
 * @param encoding the code page of its text; empty for what it shows
 * @param sheet the name of the workbook's sheet, or {@link #ALL_SHEETS}; empty for the one with
 *     seats
 * @param columns what each column has, from the left: one of {@link #COLUMNS}, or empty for what
 *     nobody needs; none for what the headers say
 * @param order in which the seats of each row stand; null for what the list tells
 * @param venue the one that is meant in a list of several, or {@link #ALL_VENUES}; empty for none
 */
public record SeatListImportOptions(
    String encoding,
    String sheet,
    List<ColumnAnswer> columns,
    Asking asking,
    @Nullable Order order,
    String venue,
    AnswerMemory memory) {
  /** Infers everything from the list. */
  public static final SeatListImportOptions NONE =
      new SeatListImportOptions("", "", List.of(), false);

  /** All sheets together, each one a section of its name. */
  public static final String ALL_SHEETS = "*";

  /** Reads all venues of a list as one. */
  public static final String ALL_VENUES = "*";

  public static final List<String> COLUMNS =
      Stream.of(Column.values()).map(Column::optionValue).toList();

  public enum Order {
    LISTED,
    COUNTED,
    /** Odd numbers to the left from the middle, even ones to the right. */
    SIDES,
    /** As listed, but each row of a plan in cells ends with the number of its seats. */
    TOTALLED;

    /** Returns its name in the {@code order} option. */
    public String optionValue() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Leaves the order and the venue to the list. */
  public SeatListImportOptions(
      String encoding, String sheet, List<ColumnAnswer> columns, boolean asks) {
    this(encoding, sheet, columns, asks, null, "");
  }

  /** Remembers no answers. */
  public SeatListImportOptions(
      String encoding,
      String sheet,
      List<ColumnAnswer> columns,
      boolean asks,
      @Nullable Order order,
      String venue) {
    this(
        encoding,
        sheet,
        columns,
        asks ? Asking.UNLESS_ANSWERED : Asking.NEVER,
        order,
        venue,
        AnswerMemory.EMPTY);
  }

  public SeatListImportOptions {
    columns = List.copyOf(columns);
  }

  boolean asks() {
    return asking.asks();
  }
}
