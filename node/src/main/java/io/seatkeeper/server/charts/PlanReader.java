package io.seatkeeper.server.charts;

import io.seatkeeper.server.cells.CellFills;
import io.seatkeeper.server.cells.CellPlan;
import io.seatkeeper.server.cells.CellPlan.Place;
import io.seatkeeper.server.cells.FirstFew;
import io.seatkeeper.server.cells.ListColumns;
import io.seatkeeper.server.cells.PlanColours;
import io.seatkeeper.server.cells.SheetLine;
import io.seatkeeper.server.cells.SignPlan;
import io.seatkeeper.server.charts.Drawing.Position;
import io.seatkeeper.server.charts.Drawing.Seat;
import io.seatkeeper.server.sheets.LineIntake;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/** Makes a drawing of a plan in cells: every seat stands where its cell is. */
final class PlanReader {
  private PlanReader() {}

  /** Whether lines are a plan. One with headers is wider than they are. */
  static boolean isPlan(List<SheetLine> lines) {
    int header = ListHead.find(lines);
    List<SheetLine> numbered = Objects.requireNonNullElse(SignPlan.numbered(lines), lines);
    return CellPlan.isOne(numbered, header < 0 ? 0 : lines.get(header).width() + 2);
  }

  /**
   * The drawing of lines that are a plan.
   *
   * @throws LineIntake.TooMuchException when there are more places than a house has
   */
  static Drawing read(
      List<SheetLine> lines, CellFills fills, ListCategories categories, Faults faults)
      throws LineIntake.TooMuchException {
    int cells = 0;
    for (SheetLine line : lines) {
      // Two of its cells may name the row.
      cells += (int) Math.max(0, line.filled() - 2);
      SeatListReader.requirePlaces(cells, line);
    }
    List<SheetLine> numbered = SignPlan.numbered(lines);
    if (numbered != null) {
      faults.note(
          "The plan has a sign for each seat, and no numbers: seats were counted from the left.");
    }
    PlanColours colours = new PlanColours(numbered == null ? lines : numbered, fills);
    colours.meanings().forEach(categories::addColour);
    CellPlan plan = colours.plan();
    List<Place> places = plan.places();
    SeatListReader.requirePlaces(places.size(), lines.getLast());
    // A single heading tells nothing apart: it names the house.
    boolean isTitle = places.stream().map(Place::section).distinct().count() == 1;
    String heading = isTitle ? places.getFirst().section() : "";
    int across = least(places, true);
    double down = least(places, false) * ListHouse.SEAT_CENTIMETRES / ListHouse.ROW_CENTIMETRES;
    Map<String, ListHouse.Section> sections = new LinkedHashMap<>();
    List<String> forWheelchairs =
        colours.meanings().values().stream()
            .map(PlanColours.Meaning::name)
            .filter(name -> ListColumns.called(name) == ListColumns.Column.ACCESSIBLE)
            .toList();
    ListNotes notes = new ListNotes();
    for (Place place : places) {
      String section = isTitle ? "" : place.section();
      PlanColours.Meaning colour = colours.meanings().get(colours.colourOf(place));
      String category = colour == null ? categories.ofSection(section) : colour.name();
      ListRow row =
          sections.computeIfAbsent(section, _ -> new ListHouse.Section()).row(place.row());
      Position at = new Position((double) place.column() / across, place.line() / down);
      if (!row.seats.isEmpty() && at.x() - row.seats.getLast().at().x() > 1.001) {
        row.aisle();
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
      notes.count(row.seats.getLast());
    }
    tell(plan, faults);
    tell(colours, fills, faults);
    notes.tell(faults);
    double middle = places.stream().mapToInt(Place::column).average().orElse(0) / across;
    int stage = plan.stageLine() < 0 ? lines.getFirst().number() - 3 : plan.stageLine();
    return ListHouse.placed(sections, categories, new Position(middle, stage / down))
        .drawing(plan.title().isEmpty() ? heading : plan.title(), plan.stage());
  }

  /** The least step from cell to cell: some leave a narrow one empty between all seats or rows. */
  private static int least(List<Place> places, boolean across) {
    return IntStream.range(1, places.size())
        .map(
            at -> {
              int lines = places.get(at).line() - places.get(at - 1).line();
              int columns = places.get(at).column() - places.get(at - 1).column();
              return !across ? lines : lines == 0 ? columns : 0;
            })
        .filter(step -> step > 0)
        .min()
        .orElse(1);
  }

  private static void tell(PlanColours colours, CellFills fills, Faults faults) {
    FirstFew explained = new FirstFew();
    FirstFew others = new FirstFew();
    colours
        .meanings()
        .values()
        .forEach(
            colour ->
                (colour.isInKey() ? explained : others).add(() -> FirstFew.cut(colour.name())));
    explained.note(
        faults::note, "The colours in the plan's key are categories, all of them for sale");
    others.note(faults::note, "No key explains these colours, and each is a category");
    if (colours.meanings().isEmpty()) {
      faults.note(
          (fills.isFull()
                  ? "Too many cells have a colour, so none was read"
                  : "No colours tell its seats apart")
              + ": give them their categories on the drawing table.");
    }
  }

  private static void tell(CellPlan plan, Faults faults) {
    faults.note("The sheet was read as a plan: each number is a seat, and empty cells are aisles.");
    if (plan.hasCountedRows()) {
      faults.note("Rows without a name at their side were counted from the top.");
    }
    if (plan.stageLine() < 0) {
      faults.note("No cell says Stage: it was taken to be above the first row.");
    }
    FirstFew unread = new FirstFew();
    plan.unread().forEach(text -> unread.add(() -> FirstFew.cut(text)));
    unread.note(faults::note, "These texts of the plan were not read");
  }
}
