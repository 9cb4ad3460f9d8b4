package io.seatkeeper.server.charts.jsonformats;

import io.seatkeeper.server.charts.drawing.Drawing;
import io.seatkeeper.server.charts.drawing.Drawing.Area;
import io.seatkeeper.server.charts.drawing.Drawing.DrawnCategory;
import io.seatkeeper.server.charts.drawing.Drawing.Floor;
import io.seatkeeper.server.charts.drawing.Drawing.Part;
import io.seatkeeper.server.charts.drawing.Drawing.Position;
import io.seatkeeper.server.charts.drawing.Drawing.Row;
import io.seatkeeper.server.charts.drawing.Drawing.Scenery;
import io.seatkeeper.server.charts.drawing.Drawing.Seat;
import io.seatkeeper.server.charts.drawing.ImportError;
import io.seatkeeper.server.charts.drawing.ImportErrors;
import io.seatkeeper.server.sheets.values.ExampleCollector;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reads a pretix seating plan. Zones become sections; seats are labelled by zone, row and number,
 * as pretix displays them; areas are decoration unless they have a capacity.
 */
final class PretixReader {
  /** Fields that pretix and its editor write for their own use. */
  private static final Set<String> EDITOR_FIELDS =
      Set.of(
          "size",
          "uuid",
          "radius",
          "row_number_position",
          "start_direction",
          "shape",
          "border_color");

  private static final int MAX_LISTED_FIELDS = 30;

  /** From the middle of an area that has no shape to its corner; seats are 25 apart. */
  private static final Position AREA_REACH = new Position(150, 50);

  private final Set<String> unread = new LinkedHashSet<>();
  private final DrawingCursor cursor;
  private final ImportErrors errors;
  private String name = "";
  private boolean hasCategories;
  private final List<DrawnCategory> categories = new ArrayList<>();
  private final List<Part> parts = new ArrayList<>();
  private final List<PretixArea> areas = new ArrayList<>();

  PretixReader(DrawingCursor cursor, ImportErrors errors) {
    this.cursor = cursor;
    this.errors = errors;
  }

  Drawing read() throws IOException {
    cursor.readObject(field -> {
      switch (field) {
        case "name" -> name = cursor.text();
        case "categories" -> {
          hasCategories = true;
          cursor.readArray(() -> categories.add(category()));
        }
        case "zones" -> cursor.readArray(this::zone);
        // No field of pretix, but venues add it.
        case "standing", "standing_areas" -> readStandingAreas(field);
        default -> recordIgnoredField(field);
      }
    });
    requireField(!name.isEmpty(), "", "name");
    requireField(hasCategories, "", "categories");
    if (!unread.isEmpty()) {
      errors.addNote("These fields of the plan were not read: " + String.join(", ", unread) + ".");
    }
    addStandingAreas();
    List<Scenery> scenery =
        areas.stream().filter(area -> !area.hasCapacity()).map(PretixArea::toScenery).toList();
    Floor floor = new Floor("zones", null, parts, scenery);
    return new Drawing(name, categories, List.of(), List.of(floor));
  }

  private void readStandingAreas(String field) throws IOException {
    DrawingCursor.Reader areaReader =
        () -> {
          PretixArea area =
              cursor.isObject()
                  ? PretixArea.read(cursor, inner -> recordIgnoredField(field + "." + inner))
                  : null;
          if (area != null && area.hasCapacity()) {
            areas.add(area);
          } else {
            recordIgnoredField(field);
          }
        };
    if (cursor.isArray()) {
      cursor.readArray(areaReader);
    } else {
      areaReader.read();
    }
  }

  /** Areas that do not say where they are stand behind the seats. */
  private void addStandingAreas() throws IOException {
    List<Area> soldAreas = new ArrayList<>();
    ExampleCollector examples = new ExampleCollector();
    Set<String> keys =
        categories.stream().map(DrawnCategory::key).collect(Collectors.toCollection(HashSet::new));
    List<PretixArea> standingAreas = areas.stream().filter(PretixArea::hasCapacity).toList();
    Position origin = standingAreas.isEmpty() ? Position.ORIGIN : positionBehindSeats();
    for (PretixArea area : standingAreas) {
      Position at = origin.plus(new Position(0, 2.5 * AREA_REACH.y() * (soldAreas.size() + 0.7)));
      boolean isPlaced = area.shape().center().isDrawable();
      soldAreas.add(
          (isPlaced ? area : area.withShape(Drawing.Shape.rectangleAround(at, AREA_REACH)))
              .toArea());
      if (area.category().isEmpty() && keys.add(area.name())) {
        categories.add(
            new DrawnCategory(area.place(), area.name(), area.name(), area.color(), false));
      }
      examples.add(() ->
          ExampleCollector.truncate(area.name()) + " (" + Math.round(area.capacity()) + " people)");
    }
    cursor.countObjects(soldAreas.size());
    examples.report(errors::addNote, "These areas are for sale as standing places");
    if (!soldAreas.isEmpty()) {
      parts.add(
          new Part(
              "",
              "",
              "",
              "",
              "",
              "",
              "",
              Position.ORIGIN,
              List.of(),
              List.of(),
              List.of(),
              soldAreas));
    }
  }

  private Position positionBehindSeats() {
    List<Position> seats = new ArrayList<>(List.of(Position.ORIGIN));
    for (Part part : parts) {
      for (Row row : part.rows()) {
        row.seats().forEach(seat -> seats.add(part.offset().plus(row.offset()).plus(seat.at())));
      }
    }
    seats.removeIf(seat -> !seat.isDrawable());
    double last = seats.stream().mapToDouble(Position::y).max().orElse(0);
    return new Position(Drawing.boundingBoxCentre(seats).x(), last);
  }

  private void recordIgnoredField(String field) {
    if (!cursor.isNull() && !EDITOR_FIELDS.contains(field) && unread.size() < MAX_LISTED_FIELDS) {
      unread.add(ExampleCollector.truncate(field));
    }
  }

  private DrawnCategory category() throws IOException {
    String[] category = {"", ""};
    String place = cursor.jsonPath();
    cursor.readObject(field -> {
      switch (field) {
        case "name" -> category[0] = cursor.text();
        case "color" -> category[1] = cursor.truncatedText();
        default -> {}
      }
    });
    return new DrawnCategory(place, category[0], category[0], category[1], false);
  }

  private void zone() throws IOException {
    var fields =
        new Object() {
          String name = "";
          String id = "";
          Position at = Position.UNKNOWN;
          boolean hasRows;
        };
    List<Row> rows = new ArrayList<>();
    List<PretixArea> zoneAreas = new ArrayList<>();
    String place = cursor.jsonPath();
    cursor.readObject(field -> {
      switch (field) {
        case "name" -> fields.name = cursor.text();
        case "zone_id" -> fields.id = cursor.text();
        case "position" -> fields.at = cursor.position();
        case "rows" -> {
          fields.hasRows = true;
          cursor.readArray(() -> rows.add(row()));
        }
        case "areas" ->
            cursor.readArray(
                () -> zoneAreas.add(PretixArea.read(cursor, this::recordIgnoredField)));
        default -> recordIgnoredField(field);
      }
    });
    requireField(fields.at.isDrawable(), place, "position");
    requireField(fields.hasRows, place, "rows");
    Position at = fields.at.isDrawable() ? fields.at : Position.ORIGIN;
    zoneAreas.forEach(area -> areas.add(area.translate(at)));
    String name = fields.name.isEmpty() ? fields.id : fields.name;
    parts.add(
        new Part(place, name, "", name, "", "", "", at, rows, List.of(), List.of(), List.of()));
  }

  private Row row() throws IOException {
    var fields =
        new Object() {
          String number = "";
          boolean hasNumber;
          boolean hasSeats;
          Position at = Position.ORIGIN;
        };
    List<Seat> seats = new ArrayList<>();
    String place = cursor.jsonPath();
    cursor.readObject(field -> {
      switch (field) {
        case "row_number" -> {
          fields.hasNumber = !cursor.isNull();
          fields.number = cursor.text();
        }
        case "position" -> fields.at = cursor.isNull() ? Position.ORIGIN : cursor.position();
        case "seats" -> {
          fields.hasSeats = true;
          cursor.readArray(() -> seats.add(seat(place, seats.size())));
        }
        default -> recordIgnoredField(field);
      }
    });
    requireField(fields.hasNumber, place, "row_number");
    requireField(fields.hasSeats, place, "seats");
    cursor.countObjects(seats.size());
    for (int i = 0; i < seats.size(); i++) {
      seats.set(i, normaliseSeatNumber(seats.get(i), fields.number + "-", i + 1));
    }
    return new Row(place, fields.number, "", fields.at, seats);
  }

  /** Some editors write the row before each number, others leave the numbers out. */
  private static Seat normaliseSeatNumber(Seat seat, String row, int order) {
    String number = seat.label();
    if (number.isBlank()) {
      return seat.withLabel(Integer.toString(order));
    }
    return number.startsWith(row) && number.length() > row.length()
        ? seat.withLabel(number.substring(row.length()))
        : seat;
  }

  private Seat seat(String parent, int order) throws IOException {
    var fields =
        new Object() {
          String guid = "";
          boolean accessible;
          String number = "";
          boolean hasNumber;
          String category = "";
          Position at = Position.UNKNOWN;
        };
    cursor.readObject(field -> {
      switch (field) {
        case "seat_guid" -> fields.guid = cursor.text();
        case "seat_number" -> {
          fields.hasNumber = !cursor.isNull();
          fields.number = cursor.text();
        }
        case "category" -> fields.category = cursor.text();
        // No field of pretix, but venues add it.
        case "wheelchair", "accessible" -> fields.accessible |= cursor.isTrue();
        case "position" -> fields.at = cursor.position();
        default -> recordIgnoredField(field);
      }
    });
    Seat seat =
        new Seat(
            parent,
            order,
            fields.guid,
            fields.number,
            "",
            fields.category,
            fields.at,
            fields.accessible,
            false);
    if (!fields.hasNumber) {
      requireField(false, seat.place(), "seat_number");
    }
    return seat;
  }

  private void requireField(boolean present, String place, String field) {
    if (!present) {
      errors.add(
          place,
          "",
          ImportError.Code.MISSING_FIELD,
          "The plan has no usable "
              + field
              + " here, which pretix seating plans require: add it or export the plan again.");
    }
  }
}
