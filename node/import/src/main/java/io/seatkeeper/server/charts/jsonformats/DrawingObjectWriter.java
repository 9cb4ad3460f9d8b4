package io.seatkeeper.server.charts.jsonformats;

import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.Outline;
import io.seatkeeper.core.chart.Section;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.server.charts.drawing.AisleDetector;
import io.seatkeeper.server.charts.drawing.Drawing;
import io.seatkeeper.server.charts.drawing.Drawing.Position;
import io.seatkeeper.server.charts.drawing.DrawingObjectPositioner;
import io.seatkeeper.server.charts.drawing.SeatLabelParts;
import io.seatkeeper.server.charts.drawing.SeatLabelParts.Group;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Writes a venue's objects in Seatkeeper's own format, in the venue's order: rows in blocks, chairs
 * at tables, and standalone objects.
 */
final class DrawingObjectWriter {
  /** More people do not sit at one table: it was an area that one buyer takes. */
  private static final int MAX_CHAIRS = 40;

  /** The chairs' distance from the centre of a table without an outline, in drawing units. */
  private static final double ARM = 20;

  private final Venue venue;
  private final DrawingFieldWriter json;
  private final Map<Integer, Outline> outlines = new HashMap<>();

  DrawingObjectWriter(Venue venue, DrawingFieldWriter json) {
    this.venue = venue;
    this.json = json;
    venue.outlines().forEach(outline -> outlines.put(outline.object(), outline));
  }

  /** Seats that share a name, with where the runs among them begin, counted from 0. */
  private record Line(Group group, List<VenueObject> seats, List<Integer> aisles) {}

  /** Writes the objects from {@code start} to {@code end - 1}. */
  void write(int start, int end) throws IOException {
    int next = start;
    while (next < end) {
      if (venue.runAt(next) >= 0) {
        next = writeBlock(next, end);
      } else if (venue.object(next).kind() == ObjectKind.SEAT) {
        next = writeChairs(next, end);
      } else {
        writeStandalone(next++);
      }
    }
  }

  /** Writes the rows of one section, and returns what comes after them. */
  private int writeBlock(int start, int end) throws IOException {
    Section section = sectionOf(start);
    List<Line> rows = new ArrayList<>();
    int next = start;
    while (next < end && venue.runAt(next) >= 0 && sectionOf(next).equals(section)) {
      int after = venue.runEnd(venue.runAt(next));
      List<VenueObject> seats = objectsInRange(next, after);
      Group group = Group.of(section, seats);
      Line last = rows.isEmpty() ? null : rows.getLast();
      if (last != null && !group.name().isEmpty() && last.group().equals(group)) {
        last.aisles().add(last.seats().size());
        last.seats().addAll(seats);
      } else {
        rows.add(new Line(group, seats, new ArrayList<>()));
      }
      next = after;
    }
    List<VenueObject> seats = rows.stream().flatMap(row -> row.seats().stream()).toList();
    Position at = centreOf(seats);
    int category = commonestCategory(seats);
    json.object(() -> {
      json.requiredText("type", "block");
      writePositionAndSection(section, at);
      json.text("category", venue.categories().get(category).key());
      json.list(
          "rows",
          () -> {
            for (Line row : rows) {
              json.object(() -> row(section, row, category, at));
            }
          });
    });
    return next;
  }

  private void row(Section section, Line row, int category, Position at) throws IOException {
    json.text("name", row.group().name());
    json.text("shown", row.group().shown());
    List<Outline.Point> places =
        row.seats().stream().map(seat -> new Outline.Point(seat.x(), seat.y())).toList();
    if (!AisleDetector.find(places).equals(row.aisles())) {
      json.list(
          "aisles",
          () -> {
            for (int aisle : row.aisles()) {
              json.number(aisle);
            }
          });
    }
    seats(section, row, category, at);
  }

  private void seats(Section section, Line row, int category, Position at) throws IOException {
    json.list(
        "seats",
        () -> {
          for (VenueObject seat : row.seats()) {
            json.object(() -> {
              writeNames(SeatLabelParts.of(section, row.group(), seat));
              json.number("x", seat.x() / 10.0 - at.x());
              json.number("y", seat.y() / 10.0 - at.y());
              if (seat.category() != category) {
                json.text("category", venue.categories().get(seat.category()).key());
              }
              json.flag("wheelchair", isMarkedAccessible(seat));
              json.flag("companion", seat.companion());
              json.flag("restrictedView", seat.restrictedView());
            });
          }
        });
  }

  /** Writes a table that is sold by the chair, and returns what comes after it. */
  private int writeChairs(int start, int end) throws IOException {
    Section section = sectionOf(start);
    Group group = Group.of(section, objectsInRange(start, start + 1));
    int next = start + 1;
    while (next < end
        && venue.runAt(next) < 0
        && venue.object(next).kind() == ObjectKind.SEAT
        && sectionOf(next).equals(section)
        && Group.of(section, objectsInRange(next, next + 1)).name().equals(group.name())) {
      next++;
    }
    List<VenueObject> chairs = objectsInRange(start, next);
    Group chairGroup = Group.of(section, chairs);
    Group table =
        chairGroup.name().isEmpty() ? new Group(chairs.getFirst().label(), "") : chairGroup;
    Position at = centreOf(chairs);
    int category = commonestCategory(chairs);
    double reach =
        chairs.stream()
            .mapToDouble(chair -> Math.hypot(chair.x() / 10.0 - at.x(), chair.y() / 10.0 - at.y()))
            .min()
            .orElse(0);
    json.object(() -> {
      json.requiredText("type", "table");
      json.requiredText("name", table.name());
      json.text("shown", table.shown());
      writePositionAndSection(section, at);
      json.text("category", venue.categories().get(category).key());
      if (reach >= 1) {
        json.requiredText("shape", "round");
        json.number("width", Math.rint(reach));
        json.number("height", Math.rint(reach));
      }
      seats(section, new Line(table, chairs, List.of()), category, at);
    });
    return next;
  }

  private void writeStandalone(int index) throws IOException {
    VenueObject object = venue.object(index);
    Section section = sectionOf(index);
    Position at = new Position(object.x() / 10.0, object.y() / 10.0);
    boolean table =
        object.kind() == ObjectKind.TABLE
            && (object.capacity() <= MAX_CHAIRS || isMarkedAccessible(object));
    boolean area = !table && object.kind() != ObjectKind.BOOTH;
    json.object(() -> {
      json.requiredText("type", table ? "table" : area ? "area" : "booth");
      writeNames(SeatLabelParts.of(section, Group.NONE, object));
      writePositionAndSection(section, at);
      json.text("category", venue.categories().get(object.category()).key());
      json.flag("whole", object.kind() == ObjectKind.TABLE);
      if (area) {
        json.number("capacity", object.capacity());
      }
      Outline outline = outlines.get(index);
      if (outline != null) {
        outline(outline, at, !area);
      }
      if (table) {
        json.list("seats", () -> writeChairsAround(object, outline));
      } else {
        json.flag("wheelchair", isMarkedAccessible(object));
        json.flag("restrictedView", object.restrictedView());
      }
    });
  }

  /** Writes a width and height if they yield exactly the same corners, otherwise the corners. */
  private void outline(Outline outline, Position at, boolean maySize) throws IOException {
    List<Outline.Point> corners = outline.points();
    double width = extentOf(corners.stream().mapToInt(Outline.Point::x).toArray());
    double height = extentOf(corners.stream().mapToInt(Outline.Point::y).toArray());
    boolean round = corners.size() == GeometryFields.ROUND_CORNERS;
    boolean sized =
        maySize
            && DrawingObjectPositioner.corners(
                    at, GeometryFields.outlineOfSize(round, width, height))
                .equals(corners);
    if (sized) {
      json.text("shape", round ? "round" : "");
      json.number("width", width);
      json.number("height", height);
      return;
    }
    json.outline(corners, at);
  }

  private static double extentOf(int[] coordinates) {
    return (IntStream.of(coordinates).max().orElse(0) - IntStream.of(coordinates).min().orElse(0))
        / 10.0;
  }

  /** A venue does not say where the chairs of a whole table stand: they stand around it. */
  private void writeChairsAround(VenueObject table, @Nullable Outline outline) throws IOException {
    double width = ARM;
    double height = ARM;
    if (outline != null) {
      width += extentOf(outline.points().stream().mapToInt(Outline.Point::x).toArray()) / 2;
      height += extentOf(outline.points().stream().mapToInt(Outline.Point::y).toArray()) / 2;
    }
    for (int chair = 0; chair < table.capacity(); chair++) {
      double angle = 2 * Math.PI * chair / table.capacity();
      boolean first = chair == 0;
      String name = Integer.toString(chair + 1);
      double x = Math.rint(width * Math.sin(angle));
      double y = Math.rint(-height * Math.cos(angle));
      json.object(() -> {
        json.text("name", name);
        json.number("x", x);
        json.number("y", y);
        json.flag("wheelchair", first && isMarkedAccessible(table));
        json.flag("restrictedView", table.restrictedView());
      });
    }
  }

  private void writeNames(SeatLabelParts seatLabelParts) throws IOException {
    json.text("name", seatLabelParts.name());
    json.text("shown", seatLabelParts.shown());
    json.text("label", seatLabelParts.label());
    json.text("labelShown", seatLabelParts.labelShown());
  }

  private void writePositionAndSection(Section section, Position at) throws IOException {
    json.writePosition(at);
    json.text("section", section.label());
    json.text("sectionShown", section.displayedLabel());
    json.text("zone", section.zone());
    json.text("entrance", section.entrance());
  }

  /** Whether a place is for wheelchairs by itself, not by its category. */
  private boolean isMarkedAccessible(VenueObject object) {
    boolean byCategory =
        !object.companion() && venue.categories().get(object.category()).accessible();
    return object.accessible() && !byCategory;
  }

  private Section sectionOf(int object) {
    return venue.sections().get(venue.object(object).section());
  }

  private List<VenueObject> objectsInRange(int start, int end) {
    List<VenueObject> objects = new ArrayList<>(end - start);
    for (int object = start; object < end; object++) {
      objects.add(venue.object(object));
    }
    return objects;
  }

  private int commonestCategory(List<VenueObject> seats) {
    int[] counts = new int[venue.categories().size()];
    seats.forEach(seat -> counts[seat.category()]++);
    return IntStream.range(0, counts.length)
        .reduce((best, other) -> counts[other] > counts[best] ? other : best)
        .orElse(0);
  }

  /** The middle of some seats, in whole drawing units. */
  private static Position centreOf(List<VenueObject> seats) {
    Position middle =
        Drawing.boundingBoxCentre(
            seats.stream().map(seat -> new Position(seat.x() / 10.0, seat.y() / 10.0)).toList());
    return new Position(Math.rint(middle.x()), Math.rint(middle.y()));
  }
}
