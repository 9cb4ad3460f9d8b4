package io.seatkeeper.server.charts.jsonformats;

import io.seatkeeper.server.charts.drawing.Drawing.Area;
import io.seatkeeper.server.charts.drawing.Drawing.Booth;
import io.seatkeeper.server.charts.drawing.Drawing.ExplicitLabels;
import io.seatkeeper.server.charts.drawing.Drawing.Part;
import io.seatkeeper.server.charts.drawing.Drawing.Position;
import io.seatkeeper.server.charts.drawing.Drawing.Row;
import io.seatkeeper.server.charts.drawing.Drawing.Scenery;
import io.seatkeeper.server.charts.drawing.Drawing.Seat;
import io.seatkeeper.server.charts.drawing.Drawing.Shape;
import io.seatkeeper.server.charts.drawing.Drawing.Table;
import io.seatkeeper.server.charts.drawing.DrawingLimits;
import io.seatkeeper.server.charts.drawing.ImportError;
import io.seatkeeper.server.charts.drawing.ImportErrors;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads one object of a drawing in Seatkeeper's own format. The type may follow the other fields,
 * so all fields are buffered until the object ends.
 */
final class DrawingObjectReader {
  /** The limit on the JSON that the chart editor may store with an element, in characters. */
  static final int MAX_PLAN_LENGTH = 20_000;

  /** A letter's height is this part of a text's: so much of a decoration the map fills with it. */
  static final double LETTER_PART = 0.3;

  private final DrawingCursor cursor;
  private final ImportErrors errors;
  private final String place;
  private final NameFields names;
  private final GeometryFields geometry;
  private final List<Row> rows = new ArrayList<>();
  private final List<Seat> seats = new ArrayList<>();
  private String type = "";
  private String section = "";
  private String sectionShown = "";
  private String zone = "";
  private String entrance = "";
  private String category = "";
  private String kind = "";
  private String text = "";
  private String color = "";
  private double capacity = Double.NaN;
  private double size;
  private boolean whole;
  private boolean wheelchair;
  private boolean restrictedView;

  DrawingObjectReader(DrawingCursor cursor, ImportErrors errors) {
    this.cursor = cursor;
    this.errors = errors;
    this.place = cursor.jsonPath();
    this.names = new NameFields(cursor);
    this.geometry = new GeometryFields(cursor);
  }

  void readInto(FloorContent floor) throws IOException {
    cursor.readObject(this::readField);
    if (!geometry.position().isDrawable()) {
      errors.add(
          place,
          names.name(),
          ImportError.Code.BAD_POSITION,
          "This element has no usable position: give it an x and a y, no farther than "
              + (long) DrawingLimits.MAX_COORDINATE
              + " from the origin.");
      return;
    }
    cursor.countObjects(objectCount());
    switch (type) {
      case "block" -> floor.add(buildPart(rotatedRows(), List.of(), List.of(), List.of()));
      case "table" -> floor.add(buildPart(List.of(), List.of(table()), List.of(), List.of()));
      case "booth" -> floor.add(buildPart(List.of(), List.of(), List.of(booth()), List.of()));
      case "area" -> floor.add(buildPart(List.of(), List.of(), List.of(), List.of(area())));
      case "shape" -> {
        Scenery shape = new Scenery(text, color, geometry.absoluteShape());
        if (kind.equals("stage")) {
          floor.addStage(shape);
        } else {
          floor.add(shape);
        }
      }
      case "text" -> floor.add(new Scenery(text, color, textShape()));
      default ->
          errors.add(
              place,
              names.name(),
              type.isEmpty() ? ImportError.Code.MISSING_FIELD : ImportError.Code.WRONG_TYPE,
              "This element has no known type: make it a block, table, booth, area, shape or"
                  + " text.");
    }
  }

  private int objectCount() {
    return switch (type) {
      case "block" -> rows.stream().mapToInt(row -> row.seats().size()).sum();
      case "table" -> whole ? 1 : seats.size();
      case "booth", "area" -> 1;
      default -> 0;
    };
  }

  private void readField(String field) throws IOException {
    switch (field) {
      case "type" -> type = cursor.text();
      case "section" -> section = cursor.text();
      case "sectionShown" -> sectionShown = cursor.text();
      case "zone" -> zone = cursor.text();
      case "entrance" -> entrance = cursor.text();
      case "category" -> category = cursor.text();
      case "kind" -> kind = cursor.text();
      case "text" -> text = cursor.truncatedText();
      case "color" -> color = cursor.truncatedText();
      case "capacity" -> capacity = cursor.number();
      case "size" -> size = cursor.number();
      case "whole" -> whole = cursor.flag();
      case "wheelchair" -> wheelchair = cursor.flag();
      case "restrictedView" -> restrictedView = cursor.flag();
      case "rows" -> cursor.readArray(() -> rows.add(row()));
      case "seats" -> cursor.readArray(() -> seats.add(seat(place, seats.size())));
      case "plan" -> checkPlan();
      default -> {
        names.readField(field);
        geometry.readField(field);
      }
    }
  }

  private void checkPlan() throws IOException {
    String at = cursor.jsonPath();
    if (cursor.skip() > MAX_PLAN_LENGTH) {
      errors.add(
          at,
          "",
          ImportError.Code.BEYOND_LIMITS,
          "The plan is longer than the maximum of "
              + MAX_PLAN_LENGTH
              + " characters: remove it, since only the seats are needed.");
    }
  }

  private Part buildPart(List<Row> rows, List<Table> tables, List<Booth> booths, List<Area> areas) {
    return new Part(
        place,
        section,
        sectionShown,
        section,
        zone,
        entrance,
        category,
        geometry.position(),
        rows,
        tables,
        booths,
        areas);
  }

  private Row row() throws IOException {
    NameFields row = new NameFields(cursor);
    List<Seat> inRow = new ArrayList<>();
    List<Integer> aisles = new ArrayList<>();
    boolean[] hasAisles = {false};
    String at = cursor.jsonPath();
    cursor.readObject(field -> {
      switch (field) {
        case "seats" -> cursor.readArray(() -> inRow.add(seat(at, inRow.size())));
        case "aisles" -> {
          hasAisles[0] = !cursor.isNull();
          cursor.readArray(() -> aisles.add((int) cursor.number()));
        }
        default -> row.readField(field);
      }
    });
    return new Row(
        at, row.name(), row.displayedName(), Position.ORIGIN, inRow, hasAisles[0] ? aisles : null);
  }

  private Seat seat(String parent, int order) throws IOException {
    var fields =
        new Object() {
          String category = "";
          double x = Double.NaN;
          double y = Double.NaN;
          boolean wheelchair;
          boolean companion;
          boolean restrictedView;
        };
    NameFields seat = new NameFields(cursor);
    cursor.readObject(field -> {
      switch (field) {
        case "category" -> fields.category = cursor.text();
        case "x" -> fields.x = cursor.number();
        case "y" -> fields.y = cursor.number();
        case "wheelchair" -> fields.wheelchair = cursor.flag();
        case "companion" -> fields.companion = cursor.flag();
        case "restrictedView" -> fields.restrictedView = cursor.flag();
        default -> seat.readField(field);
      }
    });
    return new Seat(
        parent,
        order,
        "",
        seat.name(),
        seat.displayedName(),
        fields.category,
        new Position(fields.x, fields.y),
        fields.wheelchair,
        fields.companion,
        fields.restrictedView,
        seat.explicitLabels());
  }

  private List<Row> rotatedRows() {
    return geometry.isRotated()
        ? rows.stream()
            .map(row ->
                new Row(
                    row.place(),
                    row.label(),
                    row.displayed(),
                    row.offset(),
                    rotateSeats(row.seats()),
                    row.aisles()))
            .toList()
        : rows;
  }

  private List<Seat> rotateSeats(List<Seat> seats) {
    return geometry.isRotated()
        ? seats.stream().map(seat -> seat.withPosition(geometry.rotate(seat.at()))).toList()
        : seats;
  }

  private Table table() throws IOException {
    return new Table(
        place,
        names.name(),
        names.displayedName(),
        category,
        whole,
        geometry.relativeShape(),
        rotateSeats(seats),
        names.explicitLabels());
  }

  private Booth booth() throws IOException {
    return new Booth(
        place,
        names.name(),
        names.displayedName(),
        category,
        wheelchair,
        restrictedView,
        geometry.relativeShape(),
        names.explicitLabels());
  }

  private Area area() throws IOException {
    return new Area(
        place,
        names.name(),
        names.displayedName(),
        category,
        whole,
        capacity,
        restrictedView,
        geometry.relativeShape(),
        names.explicitLabels());
  }

  /** A point; one with a size is a line so high that the map writes letters of that size on it. */
  private Shape textShape() {
    if (!(size > 0 && size < DrawingLimits.MAX_COORDINATE)) {
      return new Shape(geometry.position(), List.of());
    }
    Position half = new Position(0, size / LETTER_PART / 2);
    return new Shape(
        geometry.position(),
        List.of(
            geometry.position().plus(new Position(-half.x(), -half.y())),
            geometry.position().plus(half)));
  }

  /** The fields that name a thing, a row or a seat. */
  private static final class NameFields {
    private final DrawingCursor cursor;
    private String name = "";
    private String shown = "";
    private String label = "";
    private String labelShown = "";

    NameFields(DrawingCursor cursor) {
      this.cursor = cursor;
    }

    void readField(String field) throws IOException {
      switch (field) {
        case "name" -> name = cursor.text();
        case "shown" -> shown = cursor.text();
        case "label" -> label = cursor.text();
        case "labelShown" -> labelShown = cursor.text();
        default -> {}
      }
    }

    String name() {
      return name;
    }

    String displayedName() {
      return shown;
    }

    ExplicitLabels explicitLabels() {
      return label.isEmpty() && labelShown.isEmpty()
          ? ExplicitLabels.NOTHING
          : new ExplicitLabels(label, labelShown);
    }
  }
}
