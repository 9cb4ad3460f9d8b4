package io.seatkeeper.server.charts.seatlist;

import io.seatkeeper.server.charts.drawing.ImportError;
import io.seatkeeper.server.charts.drawing.ImportErrors;
import io.seatkeeper.server.question.SeatListImportQuestion;
import io.seatkeeper.server.question.SeatListImportQuestion.Choice;
import io.seatkeeper.server.sheets.values.ColumnHeaderNormalizer;
import io.seatkeeper.server.sheets.values.ExampleCollector;
import io.seatkeeper.server.sheets.values.SeatListColumnMapping;
import io.seatkeeper.server.sheets.values.SeatListColumnMapping.Column;
import io.seatkeeper.server.sheets.values.SheetRow;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Selects the rows of one venue from a list that contains several. */
final class SeatListVenueFilter {
  private static final Set<String> HEADERS =
      Set.of(
          "venue",
          "venueid",
          "hall",
          "hallid",
          "theatre",
          "theater",
          "auditorium",
          "saal",
          "spielstatte",
          "salle",
          "sala",
          "recinto",
          "teatro");
  private static final int MAX_CHOICES = 200;

  private SeatListVenueFilter() {}

  /** The list without the other venues; with a fault when it is not clear which is meant. */
  static List<SheetRow> filterRows(
      List<SheetRow> lines, SeatListImportOptions options, ImportErrors errors) {
    int header = SeatListHeaderRow.find(lines);
    int column = header < 0 ? -1 : findVenueColumn(lines.get(header));
    boolean isSaid = !options.venue().isEmpty();
    // Who says what the columns are may have made sections of the venues.
    boolean isRead =
        column >= 0
            && column < options.columns().size()
            && !options.columns().get(column).meaning().isEmpty();
    if (options.venue().equals(SeatListImportOptions.ALL_VENUES)
        || (!isSaid && (column < 0 || isRead))) {
      return lines;
    }
    Map<String, List<SheetRow>> venues = new LinkedHashMap<>();
    String venue = "";
    for (SheetRow row : lines.subList(header + 1, lines.size())) {
      if (column >= 0 && !row.cells().equals(lines.get(header).cells())) {
        venue = row.cell(column).isEmpty() ? venue : row.cell(column);
        venues.computeIfAbsent(venue, _ -> new ArrayList<>()).add(row);
      }
    }
    if (isSaid) {
      List<SheetRow> venueRows = venues.get(options.venue());
      if (venueRows == null) {
        errors.add("", "", ImportError.Code.MISSING_FIELD, "The list has no venue with this name.");
        return List.of();
      }
      return Stream.concat(lines.subList(0, header + 1).stream(), venueRows.stream()).toList();
    }
    venues.remove("");
    if (venues.size() > 1) {
      reportMultipleVenues(lines, header, venues, options.asks(), errors);
    }
    return lines;
  }

  /** Returns the index of the venue column; -1 if there is none. */
  static int findVenueColumn(SheetRow headers) {
    return IntStream.range(0, headers.width())
        .filter(column -> HEADERS.contains(ColumnHeaderNormalizer.normalise(headers.cell(column))))
        .findFirst()
        .orElse(-1);
  }

  private static void reportMultipleVenues(
      List<SheetRow> lines,
      int header,
      Map<String, List<SheetRow>> venues,
      boolean asks,
      ImportErrors errors) {
    SeatListColumnMapping columns = SeatListColumnMapping.fromHeaderNames(lines.get(header));
    String first = venues.keySet().iterator().next();
    String message =
        "The list has "
            + venues.size()
            + " venues. Say which one you mean, as in venue="
            + ExampleCollector.truncate(first)
            + ".";
    boolean areTwice = shareSeats(venues.values(), columns);
    List<Choice> choices = new ArrayList<>();
    venues.keySet().stream().limit(MAX_CHOICES).forEach(name -> choices.add(new Choice(name, "")));
    choices.add(new Choice(SeatListImportOptions.ALL_VENUES, ""));
    SeatListImportQuestion question =
        new SeatListImportQuestion(
            SeatListImportQuestion.Code.VENUE,
            "venue",
            first,
            List.of(),
            choices,
            SeatListSampler.sample(lines, header, columns));
    if (!asks && !areTwice) {
      errors.addNote(message + " They were read as one.");
      errors.addOpenQuestion(question, message);
      return;
    }
    errors.add("line " + lines.get(header).number(), "", ImportError.Code.UNCLEAR, message);
    errors.setQuestion(question);
  }

  private static boolean shareSeats(
      Collection<List<SheetRow>> venues, SeatListColumnMapping columns) {
    Set<List<String>> seenSeats = new HashSet<>();
    for (List<SheetRow> venue : venues) {
      Set<List<String>> venueSeats = new HashSet<>();
      for (SheetRow row : venue) {
        venueSeats.add(
            Stream.of(Column.SECTION, Column.ROW, Column.SEAT, Column.FROM)
                .map(column -> columns.cell(row, column))
                .toList());
      }
      if (!venueSeats.stream().allMatch(seenSeats::add)) {
        return true;
      }
    }
    return false;
  }
}
