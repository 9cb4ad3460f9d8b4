package io.seatkeeper.server.charts.jsonformats;

import io.seatkeeper.server.charts.drawing.Drawing;
import io.seatkeeper.server.charts.drawing.Drawing.Area;
import io.seatkeeper.server.charts.drawing.Drawing.Booth;
import io.seatkeeper.server.charts.drawing.Drawing.DrawnCategory;
import io.seatkeeper.server.charts.drawing.Drawing.DrawnZone;
import io.seatkeeper.server.charts.drawing.Drawing.ExplicitLabels;
import io.seatkeeper.server.charts.drawing.Drawing.Floor;
import io.seatkeeper.server.charts.drawing.Drawing.Part;
import io.seatkeeper.server.charts.drawing.Drawing.Position;
import io.seatkeeper.server.charts.drawing.Drawing.Row;
import io.seatkeeper.server.charts.drawing.Drawing.Scenery;
import io.seatkeeper.server.charts.drawing.Drawing.Seat;
import io.seatkeeper.server.charts.drawing.Drawing.Shape;
import io.seatkeeper.server.charts.drawing.Drawing.Table;
import io.seatkeeper.server.charts.drawing.ImportError;
import io.seatkeeper.server.charts.drawing.ImportErrors;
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
    List<Floor> singleFloor = new ArrayList<>();
    cursor.readObject(field -> {
      switch (field) {
        case "name" -> name = cursor.text();
        case "categories" -> readWrappedList(() -> categories.add(category()));
        case "zones" -> readWrappedList(() -> zones.add(zone()));
        case "subChart" -> {
          if (cursor.isObject()) {
            singleFloor.add(floor(false));
          }
        }
        case "subChartFloors" -> cursor.readArray(() -> floors.add(floor(true)));
        default -> {}
      }
    });
    features.report(errors);
    List<Floor> drawnFloors = floors.isEmpty() ? singleFloor : floors;
    return new Drawing(name, categories, zones, drawnFloors, features.details(drawnFloors));
  }

  /** Reads the elements of {@code {"list": [...]}}. */
  private void readWrappedList(DrawingCursor.Reader element) throws IOException {
    cursor.readObject(field -> {
      if (field.equals("list")) {
        cursor.readArray(element);
      }
    });
  }

  private DrawnCategory category() throws IOException {
    var fields =
        new Object() {
          String key = "";
          String label = "";
          String color = "";
          boolean accessible;
        };
    String place = cursor.jsonPath();
    cursor.readObject(field -> {
      switch (field) {
        case "key" -> fields.key = cursor.text();
        case "label" -> fields.label = cursor.text();
        case "color" -> fields.color = cursor.truncatedText();
        case "accessible" -> fields.accessible = cursor.flag();
        default -> {}
      }
    });
    return new DrawnCategory(place, fields.key, fields.label, fields.color, fields.accessible);
  }

  private DrawnZone zone() throws IOException {
    var fields =
        new Object() {
          String key = "";
          String label = "";
          @Nullable Position focalPoint;
        };
    String place = cursor.jsonPath();
    cursor.readObject(field -> {
      switch (field) {
        case "key" -> fields.key = cursor.text();
        case "label" -> fields.label = cursor.text();
        case "focalPoint" -> fields.focalPoint = cursor.isNull() ? null : cursor.position();
        default -> {}
      }
    });
    return new DrawnZone(place, fields.key, fields.label, fields.focalPoint);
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
    String place = cursor.jsonPath();
    SubChart plan = subChart(true);
    List<Part> parts = new ArrayList<>();
    parts.add(partOutsideSections(place, "", "", plan.rows, plan.tables, plan.booths, plan.areas));
    plan.rowsOfSections.forEach((section, rows) ->
        parts.add(
            partOutsideSections(
                place,
                section,
                plan.displayedSections.getOrDefault(section, ""),
                rows,
                List.of(),
                List.of(),
                List.of())));
    parts.addAll(plan.sections);
    Floor floor = new Floor(place, plan.focalPoint, parts, plan.scenery);
    if (oneOfSeveral) {
      features.recordFloor(floor, plan.floorName, plan.floorDisplayName);
    }
    return floor;
  }

  /** Creates a part outside all drawn sections, though its rows may name one. */
  private static Part partOutsideSections(
      String place,
      String section,
      String displayedLabel,
      List<Row> rows,
      List<Table> tables,
      List<Booth> booths,
      List<Area> areas) {
    return new Part(
        place,
        section,
        displayedLabel,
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
    SubChart subChart = new SubChart();
    cursor.readObject(field -> {
      switch (field) {
        case "focalPoint" -> subChart.focalPoint = cursor.isNull() ? null : cursor.position();
        case "floorName" -> subChart.floorName = cursor.truncatedText();
        case "floorDisplayName" -> subChart.floorDisplayName = cursor.truncatedText();
        case "rows" -> cursor.readArray(() -> row(subChart, withSections));
        case "tables" -> cursor.readArray(() -> subChart.tables.add(table()));
        case "booths" -> cursor.readArray(() -> subChart.booths.add(booth()));
        case "generalAdmissionAreas" -> cursor.readArray(() -> subChart.areas.add(area()));
        case "shapes", "texts" -> cursor.readArray(() -> subChart.scenery.add(scenery()));
        case "sections" ->
            cursor.readArray(() -> {
              if (withSections) {
                subChart.sections.add(section());
              } else {
                cursor.reportError(
                    ImportError.Code.NESTED_SECTION,
                    "A section is nested in another one: draw them side by side.");
              }
            });
        default -> features.recordChartField(field);
      }
    });
    return subChart;
  }

  private Part section() throws IOException {
    var data =
        new Object() {
          String label = "";
          String displayed = "";
          String zone = "";
          String entrance = "";
          String category = "";
          Position topLeft = Position.ORIGIN;
          SubChart subChart = new SubChart();
        };
    String place = cursor.jsonPath();
    cursor.readObject(field -> {
      switch (field) {
        case "label" -> data.label = cursor.text();
        case "displayLabel" -> data.displayed = cursor.text();
        case "zone" -> data.zone = cursor.text();
        case "entrance" -> data.entrance = cursor.text();
        case "categoryKey" -> data.category = cursor.text();
        case "topLeft" -> data.topLeft = cursor.isNull() ? Position.ORIGIN : cursor.position();
        case "subChart" -> data.subChart = subChart(false);
        default -> {}
      }
    });
    return new Part(
        place,
        data.label,
        data.displayed,
        data.label,
        data.zone,
        data.entrance,
        data.category,
        data.topLeft,
        data.subChart.rows,
        data.subChart.tables,
        data.subChart.booths,
        data.subChart.areas);
  }

  private void row(SubChart chart, boolean mayNameSection) throws IOException {
    var fields =
        new Object() {
          String label = "";
          String displayed = "";
          String section = "";
          String displayedSection = "";
        };
    List<Seat> seats = new ArrayList<>();
    String place = cursor.jsonPath();
    cursor.readObject(field -> {
      switch (field) {
        case "label" -> fields.label = cursor.text();
        case "displayLabel" -> fields.displayed = cursor.text();
        case "sectionLabel" -> fields.section = cursor.text();
        case "sectionDisplayedLabel" -> fields.displayedSection = cursor.text();
        case "seats" -> cursor.readArray(() -> seats.add(seat(place, seats.size())));
        default -> {}
      }
    });
    cursor.countObjects(seats.size());
    List<Row> rows = chart.rows;
    if (mayNameSection && !fields.section.isEmpty()) {
      rows = chart.rowsOfSections.computeIfAbsent(fields.section, _ -> new ArrayList<>());
      if (!fields.displayedSection.isEmpty()) {
        chart.displayedSections.putIfAbsent(fields.section, fields.displayedSection);
      }
    }
    rows.add(new Row(place, fields.label, fields.displayed, Position.ORIGIN, seats));
  }

  private Seat seat(String parent, int order) throws IOException {
    List<String> marks = new ArrayList<>();
    var fields =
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
    cursor.readObject(field -> {
      switch (field) {
        case "label" -> fields.label = cursor.text();
        case "displayLabel" -> fields.displayed = cursor.text();
        case "categoryKey" -> fields.category = cursor.text();
        case "x" -> fields.x = cursor.number();
        case "y" -> fields.y = cursor.number();
        case "accessible" -> fields.accessible = cursor.flag();
        case "companionSeat" -> fields.companion = cursor.flag();
        case "restrictedView" -> fields.restrictedView = cursor.flag();
        default -> features.recordSeatField(field, marks);
      }
    });
    Seat seat =
        new Seat(
            parent,
            order,
            "",
            fields.label,
            fields.displayed,
            fields.category,
            new Position(fields.x, fields.y),
            fields.accessible,
            fields.companion,
            fields.restrictedView,
            ExplicitLabels.NOTHING);
    features.recordSeatMarks(seat, marks);
    return seat;
  }

  private final class CommonFields {
    private final String place = cursor.jsonPath();
    private final ShapeReader shape = new ShapeReader(cursor);
    private String label = "";
    private String displayed = "";
    private String category = "";
    private boolean restrictedView;

    private void readField(String field) throws IOException {
      switch (field) {
        case "label" -> label = cursor.text();
        case "displayLabel" -> displayed = cursor.text();
        case "categoryKey" -> category = cursor.text();
        case "restrictedView" -> restrictedView = cursor.flag();
        default -> {
          features.recordPlaceField(field);
          shape.seatsioField(field);
        }
      }
    }
  }

  private Table table() throws IOException {
    boolean[] isWhole = {false};
    List<Seat> chairs = new ArrayList<>();
    CommonFields fields = new CommonFields();
    cursor.readObject(field -> {
      switch (field) {
        case "bookAsAWhole" -> isWhole[0] = cursor.flag();
        case "seats" -> cursor.readArray(() -> chairs.add(seat(fields.place, chairs.size())));
        default -> fields.readField(field);
      }
    });
    cursor.countObjects(isWhole[0] ? 1 : chairs.size());
    Shape shape = fields.shape.shape();
    return new Table(
        fields.place,
        fields.label,
        fields.displayed,
        fields.category,
        isWhole[0],
        shape,
        chairs,
        ExplicitLabels.NOTHING);
  }

  private Booth booth() throws IOException {
    boolean[] isAccessible = {false};
    CommonFields fields = new CommonFields();
    cursor.readObject(field -> {
      if (field.equals("accessible")) {
        isAccessible[0] = cursor.flag();
      } else {
        fields.readField(field);
      }
    });
    cursor.countObjects(1);
    return new Booth(
        fields.place,
        fields.label,
        fields.displayed,
        fields.category,
        isAccessible[0],
        fields.restrictedView,
        fields.shape.shape(),
        ExplicitLabels.NOTHING);
  }

  private Area area() throws IOException {
    boolean[] isWhole = {false};
    double[] capacity = {Double.NaN};
    boolean[] variable = {false};
    double[] occupancy = {Double.NaN, Double.NaN};
    CommonFields fields = new CommonFields();
    cursor.readObject(field -> {
      switch (field) {
        case "bookAsAWhole" -> isWhole[0] = cursor.flag();
        case "capacity" -> capacity[0] = cursor.number();
        case "variableOccupancy" -> variable[0] = cursor.flag();
        case "minOccupancy" -> occupancy[0] = cursor.number();
        case "maxOccupancy" -> occupancy[1] = cursor.number();
        default -> fields.readField(field);
      }
    });
    cursor.countObjects(1);
    Shape shape = fields.shape.shape();
    Area area =
        new Area(
            fields.place,
            fields.label,
            fields.displayed,
            fields.category,
            isWhole[0] || variable[0],
            variable[0] && occupancy[1] >= 1 ? occupancy[1] : capacity[0],
            fields.restrictedView,
            shape,
            ExplicitLabels.NOTHING);
    if (variable[0]) {
      features.recordMinOccupancy(area, occupancy[0] >= 1 ? (int) occupancy[0] : 1);
    }
    return area;
  }

  private Scenery scenery() throws IOException {
    var fields =
        new Object() {
          String text = "";
          String icon = "";
          String fill = "";
          String ofText = "";
        };
    ShapeReader shape = new ShapeReader(cursor);
    cursor.readObject(field -> {
      switch (field) {
        case "text", "label" -> fields.text = cursor.truncatedText();
        case "icon" -> fields.icon = cursor.isObject() ? "" : cursor.truncatedText();
        case "fillColor" -> fields.fill = cursor.truncatedText();
        case "textColor" -> fields.ofText = cursor.truncatedText();
        default -> shape.seatsioField(field);
      }
    });
    return new Scenery(
        fields.text.isEmpty() ? fields.icon : fields.text,
        fields.fill.isEmpty() ? fields.ofText : fields.fill,
        shape.shape());
  }
}
