package io.seatkeeper.server.charts.seatlist;

import io.seatkeeper.server.charts.drawing.Drawing;
import io.seatkeeper.server.charts.drawing.Drawing.Position;
import io.seatkeeper.server.charts.drawing.Drawing.Seat;
import io.seatkeeper.server.charts.drawing.ImportError;
import io.seatkeeper.server.charts.drawing.ImportErrors;
import io.seatkeeper.server.charts.seatlist.SeatListImportOptions.Order;
import io.seatkeeper.server.charts.spreadsheetplan.PaintedSeatPlan;
import io.seatkeeper.server.charts.spreadsheetplan.PlanColourLegend;
import io.seatkeeper.server.charts.spreadsheetplan.PlanFindings;
import io.seatkeeper.server.charts.spreadsheetplan.SpreadsheetSeatPlan;
import io.seatkeeper.server.charts.spreadsheetplan.SpreadsheetSeatPlan.Place;
import io.seatkeeper.server.question.ListSample;
import io.seatkeeper.server.question.SeatListImportQuestion;
import io.seatkeeper.server.question.SeatListImportQuestion.Choice;
import io.seatkeeper.server.sheets.formats.RowCollector;
import io.seatkeeper.server.sheets.values.CellFills;
import io.seatkeeper.server.sheets.values.ExampleCollector;
import io.seatkeeper.server.sheets.values.SeatListColumnMapping;
import io.seatkeeper.server.sheets.values.SheetRow;
import io.seatkeeper.server.sheets.values.TakenSeatWords;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Converts a spreadsheet seating plan to a drawing, positioning each seat at its cell. */
final class SpreadsheetSeatPlanReader {
  private static final int SHOWN_SEATS = 8;

  private SpreadsheetSeatPlanReader() {}

  /** Whether lines are a plan. One with headers is wider than they are. */
  static boolean isPlan(List<SheetRow> lines) {
    int header = SeatListHeaderRow.find(lines);
    return header < 0
        ? PaintedSeatPlan.isFrame(lines) || SpreadsheetSeatPlan.isPlan(lines, null)
        : SpreadsheetSeatPlan.isPlan(lines, lines.get(header));
  }

  /**
   * Converts a plan to a drawing. An import that asks leaves out the seats in hidden lines, and
   * those whose colour the key calls sold.
   *
   * @throws RowCollector.TooMuchException if there are more places than a venue may have
   */
  static Drawing read(
      List<SheetRow> lines,
      CellFills fills,
      BitSet hiddenLines,
      SeatListImportOptions options,
      SeatListCategories categories,
      ImportErrors errors)
      throws RowCollector.TooMuchException {
    int cells = 0;
    for (SheetRow sheetRow : lines) {
      // Two of its cells may name the row.
      cells += (int) Math.max(0, sheetRow.filledCellCount() - 2);
      SeatListReader.checkPlaceLimit(cells, sheetRow);
    }
    List<SheetRow> markedLines =
        PaintedSeatPlan.isFrame(lines) ? PaintedSeatPlan.markSeats(lines, fills) : lines;
    if (markedLines == null) {
      errors.add(
          "",
          "",
          ImportError.Code.NOTHING_FOR_SALE,
          "The plan has row and seat labels, but no seat is marked. Write x in each seat's cell, or"
              + " colour the cells and save the file as .xlsx: CSV has no colours.");
      return SeatListDrawingBuilder.withPositions(Map.of(), categories, null).build("", "");
    }
    boolean asks = options.asks();
    PlanColourLegend legend =
        new PlanColourLegend(markedLines, fills, asks, options.order() == Order.TOTALLED);
    legend
        .meanings()
        .forEach((colour, meaning) -> {
          if (!asks || !isTaken(meaning)) {
            categories.addColour(colour, meaning);
          }
        });
    SpreadsheetSeatPlan plan = legend.plan();
    List<Place> places = plan.places();
    SeatListReader.checkPlaceLimit(places.size(), lines.getLast());
    // A single heading tells nothing apart: it names the venue.
    boolean isTitle = places.stream().map(Place::section).distinct().count() == 1;
    String heading = isTitle ? places.getFirst().section() : "";
    int stepX = minCellStep(places, true);
    double stepY =
        minCellStep(places, false)
            * SeatListDrawingBuilder.SEAT_CENTIMETRES
            / SeatListDrawingBuilder.ROW_CENTIMETRES;
    Map<String, SeatListDrawingBuilder.Section> sections = new LinkedHashMap<>();
    List<String> forWheelchairs =
        legend.meanings().values().stream()
            .map(PlanColourLegend.Meaning::name)
            .filter(name ->
                SeatListColumnMapping.meaningOf(name) == SeatListColumnMapping.Column.ACCESSIBLE)
            .toList();
    SeatListImportNotes notes = new SeatListImportNotes();
    ExampleCollector leftOut = new ExampleCollector();
    for (Place place : places) {
      String section = isTitle ? "" : place.section();
      PlanColourLegend.Meaning colour = legend.meanings().get(legend.colourOf(place));
      if (asks && (hiddenLines.get(place.line()) || (colour != null && isTaken(colour)))) {
        leftOut.add(() -> (place.row() + " " + place.seat()).strip());
        continue;
      }
      String category = colour == null ? categories.categoryOfSection(section) : colour.name();
      ImportedSeatRow row =
          sections
              .computeIfAbsent(section, _ -> new SeatListDrawingBuilder.Section())
              .row(place.row());
      Position at = new Position((double) place.column() / stepX, place.line() / stepY);
      if (!row.seats.isEmpty() && at.x() - row.seats.getLast().at().x() > 1.001) {
        row.addAisle();
      }
      row.seats.add(
          new Seat(
              Seat.OF_LIST,
              place.line(),
              "",
              place.seat(),
              "",
              category,
              at,
              place.accessible() || (colour != null && forWheelchairs.contains(category)),
              false));
      notes.countMarkings(row.seats.getLast());
    }
    reportErrors(plan.findings(), errors);
    PlanFindings.PossibleTotal possibleTotal = plan.findings().possibleTotal();
    if (possibleTotal != null && options.order() == null) {
      askAboutTotals(possibleTotal, SeatListSampler.sample(lines), asks, errors);
    }
    reportNotes(plan, errors);
    reportNotes(legend, fills, asks, errors);
    leftOut.report(
        errors::addNote,
        "Left out because their row is hidden or the key marks them as taken. To sell them, show"
            + " the row or rename the colour");
    notes.report(errors);
    double middle = places.stream().mapToInt(Place::column).average().orElse(0) / stepX;
    int stage = plan.stageLine() < 0 ? lines.getFirst().number() - 3 : plan.stageLine();
    return SeatListDrawingBuilder.withPositions(
            sections, categories, new Position(middle, stage / stepY))
        .build(plan.title().isEmpty() ? heading : plan.title(), plan.stage());
  }

  private static boolean isTaken(PlanColourLegend.Meaning colour) {
    return colour.price().isEmpty() && TakenSeatWords.is(colour.name());
  }

  private static void askAboutTotals(
      PlanFindings.PossibleTotal row, ListSample sample, boolean asks, ImportErrors errors) {
    List<String> numbers = row.numbers();
    int from = Math.max(0, numbers.size() - SHOWN_SEATS);
    String seats =
        (from > 0 ? "… " : "") + String.join(" ", numbers.subList(from, numbers.size() - 1));
    SeatListImportQuestion question =
        new SeatListImportQuestion(
            SeatListImportQuestion.Code.ROW_TOTALS,
            "order",
            Order.LISTED.optionValue(),
            List.of(),
            List.of(
                new Choice(Order.LISTED.optionValue(), seats + " " + numbers.getLast()),
                new Choice(Order.TOTALLED.optionValue(), seats)),
            sample);
    String doubt =
        "The last number of each row, such as %s in line %d, may be a seat or the row's total."
                .formatted(numbers.getLast(), row.line())
            + " Specify order=listed for seats, or order=totalled for totals.";
    if (asks) {
      errors.add("line " + row.line(), "", ImportError.Code.UNCLEAR, doubt);
      errors.setQuestion(question);
    } else {
      errors.addNote(doubt + " They were read as seats.");
      errors.addOpenQuestion(question, doubt);
    }
  }

  /** The least step from cell to cell: some leave a narrow one empty between all seats or rows. */
  private static int minCellStep(List<Place> places, boolean across) {
    return IntStream.range(1, places.size())
        .map(i -> {
          int lines = places.get(i).line() - places.get(i - 1).line();
          int columns = places.get(i).column() - places.get(i - 1).column();
          return !across ? lines : lines == 0 ? columns : 0;
        })
        .filter(step -> step > 0)
        .min()
        .orElse(1);
  }

  private static void reportNotes(
      PlanColourLegend legend, CellFills fills, boolean asks, ImportErrors errors) {
    ExampleCollector examples = new ExampleCollector();
    ExampleCollector others = new ExampleCollector();
    legend.meanings().values().stream()
        .filter(colour -> !asks || !isTaken(colour))
        .forEach(colour ->
            (colour.isInKey() ? examples : others)
                .add(() -> ExampleCollector.truncate(colour.name())));
    examples.report(
        errors::addNote, "The colours in the plan's key are categories, all of them for sale");
    others.report(errors::addNote, "These colours are not in a key, so each became a category");
    if (legend.meanings().isEmpty()) {
      errors.addNote(
          (fills.isFull()
                  ? "Too many cells have a colour, so none was read"
                  : "The seats are not distinguished by colour")
              + ": assign the seats' categories in the chart editor.");
    }
  }

  private static void reportErrors(PlanFindings findings, ImportErrors errors) {
    for (PlanFindings.Ambiguity ambiguity : findings.ambiguities()) {
      errors.add("line " + ambiguity.line(), "", ImportError.Code.UNCLEAR, ambiguity.message());
    }
  }

  private static void reportNotes(SpreadsheetSeatPlan plan, ImportErrors errors) {
    plan.findings().reportNotes(errors::addNote);
    if (plan.stageLine() < 0) {
      errors.addNote("No cell says Stage: it was assumed to be above the first row.");
    }
    plan.findings().reportUnread(errors::addNote);
  }
}
