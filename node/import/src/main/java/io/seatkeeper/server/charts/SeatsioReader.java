package io.seatkeeper.server.charts;

import io.seatkeeper.server.charts.Drawing.Area;
import io.seatkeeper.server.charts.Drawing.Booth;
import io.seatkeeper.server.charts.Drawing.DrawnCategory;
import io.seatkeeper.server.charts.Drawing.DrawnZone;
import io.seatkeeper.server.charts.Drawing.Floor;
import io.seatkeeper.server.charts.Drawing.Given;
import io.seatkeeper.server.charts.Drawing.Part;
import io.seatkeeper.server.charts.Drawing.Position;
import io.seatkeeper.server.charts.Drawing.Row;
import io.seatkeeper.server.charts.Drawing.Scenery;
import io.seatkeeper.server.charts.Drawing.Seat;
import io.seatkeeper.server.charts.Drawing.Shape;
import io.seatkeeper.server.charts.Drawing.Table;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads a drawing in Seats.io's format. An object's fields may come in any order; those not needed
 * for selling or drawing are skipped.
 */
final class SeatsioReader {
  private final DrawingCursor cursor;
  private final ImportErrors errors;
  private final UnsupportedSeatsioFeatures features;
  private String name = "";
  private final List<DrawnCategory> categories = new ArrayList<>();
  private final List<DrawnZone> zones = new ArrayList<>();
  private final List<Floor> floors = new ArrayList<>();

  SeatsioReader(DrawingCursor cursor, ImportErrors errors) {
    this.cursor = cursor;
    this.errors = errors;
    this.features = new UnsupportedSeatsioFeatures(cursor);
  }

  Drawing read() throws IOException {
    List<Floor> whole = new ArrayList<>();
    cursor.object(
        field -> {
          switch (field) {
            case "name" -> name = cursor.text();
            case "categories" -> list(() -> categories.add(category()));
            case "zones" -> list(() -> zones.add(zone()));
            case "subChart" -> {
              if (cursor.isObject()) {
                whole.add(floor(false));
              }
            }
            case "subChartFloors" -> cursor.array(() -> floors.add(floor(true)));
            default -> {}
          }
        });
    features.tell(errors);
    List<Floor> drawn = floors.isEmpty() ? whole : floors;
    return new Drawing(name, categories, zones, drawn, features.details(drawn));
  }

  /** Reads the elements of {@code {"list": [...]}}. */
  private void list(DrawingCursor.Reader element) throws IOException {
    cursor.object(
        field -> {
          if (field.equals("list")) {
            cursor.array(element);
          }
        });
  }

  private DrawnCategory category() throws IOException {
    var read =
        new Object() {
          String key = "";
          String label = "";
          String color = "";
          boolean accessible;
        };
    String place = cursor.place();
    cursor.object(
        field -> {
          switch (field) {
            case "key" -> read.key = cursor.text();
            case "label" -> read.label = cursor.text();
            case "color" -> read.color = cursor.beginning();
            case "accessible" -> read.accessible = cursor.flag();
            default -> {}
          }
        });
    return new DrawnCategory(place, read.key, read.label, read.color, read.accessible);
  }

  private DrawnZone zone() throws IOException {
    var read =
        new Object() {
          String key = "";
          String label = "";
          @Nullable Position focalPoint;
        };
    String place = cursor.place();
    cursor.object(
        field -> {
          switch (field) {
            case "key" -> read.key = cursor.text();
            case "label" -> read.label = cursor.text();
            case "focalPoint" -> read.focalPoint = cursor.isNull() ? null : cursor.position();
            default -> {}
          }
        });
    return new DrawnZone(place, read.key, read.label, read.focalPoint);
  }

  /** The content of a floor or a section. */
  private static final class SubChart {
    @Nullable Position focalPoint;
    String floorName = "";
    String floorDisplayName = "";
    final List<Row> rows = new ArrayList<>();
    final Map<String, List<Row>> rowsOfSections = new LinkedHashMap<>();
    final Map<String, String> displayedSections = new HashMap<>();
    final List<Table> tables = new ArrayList<>();
    final List<Booth> booths = new ArrayList<>();
    final List<Area> areas = new ArrayList<>();
    final List<Part> sections = new ArrayList<>();
    final List<Scenery> scenery = new ArrayList<>();
  }

  private Floor floor(boolean oneOfSeveral) throws IOException {
    String place = cursor.place();
    SubChart read = subChart(true);
    List<Part> parts = new ArrayList<>();
    parts.add(undrawn(place, "", "", read.rows, read.tables, read.booths, read.areas));
    read.rowsOfSections.forEach(
        (section, rows) ->
            parts.add(
                undrawn(
                    place,
                    section,
                    read.displayedSections.getOrDefault(section, ""),
                    rows,
                    List.of(),
                    List.of(),
                    List.of())));
    parts.addAll(read.sections);
    Floor floor = new Floor(place, read.focalPoint, parts, read.scenery);
    if (oneOfSeveral) {
      features.floor(floor, read.floorName, read.floorDisplayName);
    }
    return floor;
  }

  /** Creates a part outside all drawn sections, though its rows may name one. */
  private static Part undrawn(
      String place,
      String section,
      String displayed,
      List<Row> rows,
      List<Table> tables,
      List<Booth> booths,
      List<Area> areas) {
    return new Part(
        place,
        section,
        displayed,
        section,
        "",
        "",
        "",
        Position.ORIGIN,
        rows,
        tables,
        booths,
        areas);
  }

  private SubChart subChart(boolean withSections) throws IOException {
    SubChart read = new SubChart();
    cursor.object(
        field -> {
          switch (field) {
            case "focalPoint" -> read.focalPoint = cursor.isNull() ? null : cursor.position();
            case "floorName" -> read.floorName = cursor.beginning();
            case "floorDisplayName" -> read.floorDisplayName = cursor.beginning();
            case "rows" -> cursor.array(() -> row(read, withSections));
            case "tables" -> cursor.array(() -> read.tables.add(table()));
            case "booths" -> cursor.array(() -> read.booths.add(booth()));
            case "generalAdmissionAreas" -> cursor.array(() -> read.areas.add(area()));
            case "shapes", "texts" -> cursor.array(() -> read.scenery.add(scenery()));
            case "sections" ->
                cursor.array(
                    () -> {
                      if (withSections) {
                        read.sections.add(section());
                      } else {
                        cursor.fault(
                            ImportError.Code.NESTED_SECTION,
                            "A section is nested in another one: draw them side by side.");
                      }
                    });
            default -> features.ofChart(field);
          }
        });
    return read;
  }

  private Part section() throws IOException {
    var read =
        new Object() {
          String label = "";
          String displayed = "";
          String zone = "";
          String entrance = "";
          String category = "";
          Position topLeft = Position.ORIGIN;
          SubChart subChart = new SubChart();
        };
    String place = cursor.place();
    cursor.object(
        field -> {
          switch (field) {
            case "label" -> read.label = cursor.text();
            case "displayLabel" -> read.displayed = cursor.text();
            case "zone" -> read.zone = cursor.text();
            case "entrance" -> read.entrance = cursor.text();
            case "categoryKey" -> read.category = cursor.text();
            case "topLeft" -> read.topLeft = cursor.isNull() ? Position.ORIGIN : cursor.position();
            case "subChart" -> read.subChart = subChart(false);
            default -> {}
          }
        });
    return new Part(
        place,
        read.label,
        read.displayed,
        read.label,
        read.zone,
        read.entrance,
        read.category,
        read.topLeft,
        read.subChart.rows,
        read.subChart.tables,
        read.subChart.booths,
        read.subChart.areas);
  }

  private void row(SubChart chart, boolean mayNameSection) throws IOException {
    var read =
        new Object() {
          String label = "";
          String displayed = "";
          String section = "";
          String displayedSection = "";
        };
    List<Seat> seats = new ArrayList<>();
    String place = cursor.place();
    cursor.object(
        field -> {
          switch (field) {
            case "label" -> read.label = cursor.text();
            case "displayLabel" -> read.displayed = cursor.text();
            case "sectionLabel" -> read.section = cursor.text();
            case "sectionDisplayedLabel" -> read.displayedSection = cursor.text();
            case "seats" -> cursor.array(() -> seats.add(seat(place, seats.size())));
            default -> {}
          }
        });
    cursor.countObjects(seats.size());
    List<Row> rows = chart.rows;
    if (mayNameSection && !read.section.isEmpty()) {
      rows = chart.rowsOfSections.computeIfAbsent(read.section, _ -> new ArrayList<>());
      if (!read.displayedSection.isEmpty()) {
        chart.displayedSections.putIfAbsent(read.section, read.displayedSection);
      }
    }
    rows.add(new Row(place, read.label, read.displayed, Position.ORIGIN, seats));
  }

  private Seat seat(String within, int order) throws IOException {
    List<String> marks = new ArrayList<>();
    var read =
        new Object() {
          String label = "";
          String displayed = "";
          String category = "";
          double x = Double.NaN;
          double y = Double.NaN;
          boolean accessible;
          boolean companion;
          boolean restrictedView;
        };
    cursor.object(
        field -> {
          switch (field) {
            case "label" -> read.label = cursor.text();
            case "displayLabel" -> read.displayed = cursor.text();
            case "categoryKey" -> read.category = cursor.text();
            case "x" -> read.x = cursor.number();
            case "y" -> read.y = cursor.number();
            case "accessible" -> read.accessible = cursor.flag();
            case "companionSeat" -> read.companion = cursor.flag();
            case "restrictedView" -> read.restrictedView = cursor.flag();
            default -> features.ofSeat(field, marks);
          }
        });
    Seat seat =
        new Seat(
            within,
            order,
            "",
            read.label,
            read.displayed,
            read.category,
            new Position(read.x, read.y),
            read.accessible,
            read.companion,
            read.restrictedView,
            Given.NOTHING);
    features.marked(seat, marks);
    return seat;
  }

  private final class Thing {
    private final String place = cursor.place();
    private final ShapeReader shape = new ShapeReader(cursor);
    private String label = "";
    private String displayed = "";
    private String category = "";
    private boolean restrictedView;

    private void field(String field) throws IOException {
      switch (field) {
        case "label" -> label = cursor.text();
        case "displayLabel" -> displayed = cursor.text();
        case "categoryKey" -> category = cursor.text();
        case "restrictedView" -> restrictedView = cursor.flag();
        default -> {
          features.ofPlace(field);
          shape.seatsioField(field);
        }
      }
    }
  }

  private Table table() throws IOException {
    boolean[] whole = {false};
    List<Seat> chairs = new ArrayList<>();
    Thing thing = new Thing();
    cursor.object(
        field -> {
          switch (field) {
            case "bookAsAWhole" -> whole[0] = cursor.flag();
            case "seats" -> cursor.array(() -> chairs.add(seat(thing.place, chairs.size())));
            default -> thing.field(field);
          }
        });
    cursor.countObjects(whole[0] ? 1 : chairs.size());
    Shape shape = thing.shape.shape();
    return new Table(
        thing.place,
        thing.label,
        thing.displayed,
        thing.category,
        whole[0],
        shape,
        chairs,
        Given.NOTHING);
  }

  private Booth booth() throws IOException {
    boolean[] accessible = {false};
    Thing thing = new Thing();
    cursor.object(
        field -> {
          if (field.equals("accessible")) {
            accessible[0] = cursor.flag();
          } else {
            thing.field(field);
          }
        });
    cursor.countObjects(1);
    return new Booth(
        thing.place,
        thing.label,
        thing.displayed,
        thing.category,
        accessible[0],
        thing.restrictedView,
        thing.shape.shape(),
        Given.NOTHING);
  }

  private Area area() throws IOException {
    boolean[] whole = {false};
    double[] capacity = {Double.NaN};
    boolean[] variable = {false};
    double[] occupancy = {Double.NaN, Double.NaN};
    Thing thing = new Thing();
    cursor.object(
        field -> {
          switch (field) {
            case "bookAsAWhole" -> whole[0] = cursor.flag();
            case "capacity" -> capacity[0] = cursor.number();
            case "variableOccupancy" -> variable[0] = cursor.flag();
            case "minOccupancy" -> occupancy[0] = cursor.number();
            case "maxOccupancy" -> occupancy[1] = cursor.number();
            default -> thing.field(field);
          }
        });
    cursor.countObjects(1);
    Shape shape = thing.shape.shape();
    Area area =
        new Area(
            thing.place,
            thing.label,
            thing.displayed,
            thing.category,
            whole[0] || variable[0],
            variable[0] && occupancy[1] >= 1 ? occupancy[1] : capacity[0],
            thing.restrictedView,
            shape,
            Given.NOTHING);
    if (variable[0]) {
      features.box(area, occupancy[0] >= 1 ? (int) occupancy[0] : 1);
    }
    return area;
  }

  private Scenery scenery() throws IOException {
    var read =
        new Object() {
          String text = "";
          String icon = "";
          String fill = "";
          String ofText = "";
        };
    ShapeReader shape = new ShapeReader(cursor);
    cursor.object(
        field -> {
          switch (field) {
            case "text", "label" -> read.text = cursor.beginning();
            case "icon" -> read.icon = cursor.isObject() ? "" : cursor.beginning();
            case "fillColor" -> read.fill = cursor.beginning();
            case "textColor" -> read.ofText = cursor.beginning();
            default -> shape.seatsioField(field);
          }
        });
    return new Scenery(
        read.text.isEmpty() ? read.icon : read.text,
        read.fill.isEmpty() ? read.ofText : read.fill,
        shape.shape());
  }
}
