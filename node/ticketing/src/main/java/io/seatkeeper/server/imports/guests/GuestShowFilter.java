package io.seatkeeper.server.imports.guests;

import static io.seatkeeper.server.imports.columns.ImportColumnKind.SHOW;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.SHOW_DATE;

import io.seatkeeper.server.imports.columns.ListCells;
import io.seatkeeper.server.imports.columns.ListImportReport;
import io.seatkeeper.server.imports.columns.UploadedSpreadsheetRows;
import io.seatkeeper.server.question.SeatListImportQuestion;
import io.seatkeeper.server.sheets.values.ExampleCollector;
import io.seatkeeper.server.sheets.values.SheetRow;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Selects the rows of one event from a guest list that may cover several. */
final class GuestShowFilter {
  static final String OPTION = "show";

  private static final int MAX_SHOWS = 1000;

  private GuestShowFilter() {}

  /**
   * @param show as the list calls it; may be empty where it has only one
   */
  static List<SheetRow> select(
      UploadedSpreadsheetRows upload, List<SheetRow> rows, String show, ListImportReport report) {
    ListCells list = upload.cells;
    Map<String, List<SheetRow>> shows = new LinkedHashMap<>();
    String last = "";
    for (SheetRow row : rows) {
      String showName =
          String.join(
              " ",
              Stream.concat(list.cells(row, SHOW).stream(), list.cells(row, SHOW_DATE).stream())
                  .toList());
      last = showName.isEmpty() ? last : showName;
      shows.computeIfAbsent(last, _ -> new ArrayList<>()).add(row);
    }
    if (shows.size() < 2 && (show.isEmpty() || shows.containsKey(""))) {
      return rows;
    }
    // Earlier releases read fewer columns, and so knew a show by a part of its name.
    List<String> matches =
        show.isEmpty()
            ? List.of()
            : shows.containsKey(show)
                ? List.of(show)
                : shows.keySet().stream()
                    .filter(name -> (" " + name + " ").contains(" " + show + " "))
                    .toList();
    if (matches.size() != 1) {
      throw upload.choiceRequired(
          SeatListImportQuestion.Code.SHOW,
          OPTION,
          "Specify which show to import, as in show=%s. The list has %d."
              .formatted(ExampleCollector.truncate(shows.keySet().iterator().next()), shows.size()),
          shows.keySet().stream()
              .limit(MAX_SHOWS)
              .map(name -> new SeatListImportQuestion.Choice(name, ""))
              .toList());
    }
    List<SheetRow> showRows = Objects.requireNonNull(shows.remove(matches.getFirst()));
    shows.forEach((name, otherRows) ->
        otherRows.forEach(row ->
            report.addSkippedRow(
                row, list.personName(row), "Another event: " + ExampleCollector.truncate(name))));
    report.addNote("Only the rows for " + ExampleCollector.truncate(show) + " were read.");
    return showRows;
  }
}
