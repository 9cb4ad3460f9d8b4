package io.seatkeeper.server.sales.seatsio;

import io.seatkeeper.core.chart.Category;
import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.Section;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.server.charts.details.ChartDetails;
import io.seatkeeper.server.charts.details.ChartDetails.Box;
import io.seatkeeper.server.charts.details.ChartDetails.DrawnTable;
import io.seatkeeper.server.charts.details.ChartDetails.Storey;
import io.seatkeeper.server.charts.drawing.SeatLabelRowSplitter;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Maps the objects of a chart to the Seats.io format, without any event's state. */
final class SeatsioChartObjects {
  /** The field of an object info, and the seat's property in a drawing. */
  private static final Map<String, String> MARKS =
      Map.of(
          "hasLiftUpArmrests",
          "liftUpArmrests",
          "isHearingImpaired",
          "hearingImpaired",
          "isSemiAmbulatorySeat",
          "semiAmbulatorySeat",
          "hasSignLanguageInterpretation",
          "signLanguageInterpretation",
          "isPlusSize",
          "plusSize");

  final Venue venue;
  final SeatsioEventConfig config;
  private final Details details;
  private final SeatLabelRowSplitter rows;

  /** A chart's details, by label. */
  static final class Details {
    private final List<DrawnTable> tables;
    private final Map<String, Storey> sectionFloors = new HashMap<>();
    private final Map<String, Storey> objectFloors = new HashMap<>();
    private final Map<String, Set<String>> marks = new HashMap<>();
    private final Map<String, DrawnTable> tablesOfChairs = new HashMap<>();
    private final Map<String, Box> boxes = new HashMap<>();

    Details(ChartDetails details) {
      tables = details.tables();
      for (Storey floor : details.floors()) {
        floor.sections().forEach(section -> sectionFloors.put(section, floor));
        floor.objects().forEach(label -> objectFloors.put(label, floor));
      }
      details.marks().forEach((mark, labels) -> marks.put(mark, new HashSet<>(labels)));
      tables.forEach(
          table -> table.chairs().forEach(chair -> tablesOfChairs.put(chair.label(), table)));
      details.boxes().forEach(box -> boxes.put(box.label(), box));
    }
  }

  SeatsioChartObjects(Venue venue, Details details, SeatsioEventConfig config) {
    this.venue = venue;
    this.details = details;
    this.config = config;
    this.rows = new SeatLabelRowSplitter(venue);
  }

  /** The limits of an area that one party takes; null for other objects. */
  @Nullable Box occupancyLimits(VenueObject venueObject) {
    return venueObject.kind() == ObjectKind.TABLE ? details.boxes.get(venueObject.label()) : null;
  }

  String objectType(VenueObject venueObject) {
    return venueObject.kind() == ObjectKind.AREA || occupancyLimits(venueObject) != null
        ? "generalAdmission"
        : venueObject.kind().name().toLowerCase(Locale.ROOT);
  }

  Category category(VenueObject venueObject) {
    return config.categoryOf(venue, venueObject);
  }

  Section section(VenueObject venueObject) {
    return venue.sections().get(venueObject.section());
  }

  /**
   * The chart's objects in order.
   *
   * @param wholeTables {@code chart} for tables as they are sold, {@code true} or {@code false} for
   *     all as tables or as chairs, empty for both
   */
  List<VenueObject> all(String wholeTables) {
    Map<String, DrawnTable> tables = new HashMap<>();
    details.tables.forEach(table -> tables.put(table.label(), table));
    Set<String> seenTables = new HashSet<>();
    List<VenueObject> objects = new ArrayList<>();
    for (int spot = 0; spot < venue.spotCount(); spot++) {
      VenueObject venueObject = venue.objectAtSpot(spot);
      DrawnTable table =
          venueObject.kind() == ObjectKind.TABLE
              ? tables.get(venueObject.label())
              : details.tablesOfChairs.get(venueObject.label());
      if (table == null || wholeTables.equals("chart")) {
        objects.add(venueObject);
      } else if (seenTables.add(table.label())) {
        if (!wholeTables.equals("true")) {
          table
              .chairs()
              .forEach(chair ->
                  objects.add(
                      tableOrChair(
                          venueObject, chair.label(), chair.category(), ObjectKind.SEAT, 1)));
        }
        if (!wholeTables.equals("false")) {
          objects.add(
              tableOrChair(
                  venueObject,
                  table.label(),
                  table.category(),
                  ObjectKind.TABLE,
                  table.chairs().size()));
        }
      }
    }
    return objects;
  }

  /** A table or a chair. If it is not sold itself, it takes the position of the object that is. */
  private VenueObject tableOrChair(
      VenueObject soldObject, String label, String category, ObjectKind kind, int capacity) {
    int object = venue.indexOf(label);
    int categoryIndex = venue.categoryIndexOf(category);
    return object >= 0
        ? venue.object(object)
        : new VenueObject(
            label,
            kind,
            categoryIndex < 0 ? soldObject.category() : categoryIndex,
            soldObject.section(),
            soldObject.x(),
            soldObject.y(),
            soldObject.distance(),
            false,
            capacity);
  }

  JsonObject toJson(VenueObject venueObject) {
    int object = venue.indexOf(venueObject.label());
    Category category = category(venueObject);
    Section section = section(venueObject);
    JsonObject info =
        labelsAndIds(venueObject, object, section)
            .put("label", venueObject.label())
            .put("objectType", objectType(venueObject))
            .put("categoryKey", category.key())
            .put("categoryLabel", category.label())
            .put("distanceToFocalPoint", venueObject.distance() / 10.0);
    SeatsioRequest.putIfPresent(info, "section", section.label());
    SeatsioRequest.putIfPresent(info, "entrance", section.entrance());
    SeatsioRequest.putIfPresent(info, "zone", section.zone());
    Storey floor =
        details.objectFloors.getOrDefault(
            venueObject.label(), details.sectionFloors.get(section.label()));
    if (floor != null) {
      info.put("floor", JsonObject.of("name", floor.name(), "displayName", floor.displayName()));
    }
    Box box = occupancyLimits(venueObject);
    if (box != null) {
      return addAreaFields(info, venueObject, true, box.minOccupancy())
          .put("maxOccupancy", box.maxOccupancy());
    }
    return switch (venueObject.kind()) {
      case SEAT -> addSeatFields(info, venueObject, object);
      case AREA -> addAreaFields(info, venueObject, false, 1);
      case TABLE -> info.put("numSeats", venueObject.capacity()).put("bookAsAWhole", object >= 0);
      case BOOTH -> info;
    };
  }

  private static JsonObject addAreaFields(
      JsonObject info, VenueObject venueObject, boolean variable, int minOccupancy) {
    return info.put("capacity", venueObject.capacity())
        .put("bookAsAWhole", variable)
        .put("variableOccupancy", variable)
        .put("minOccupancy", minOccupancy);
  }

  /**
   * @param object -1 for a table or a chair that is not for sale
   */
  private JsonObject labelsAndIds(VenueObject venueObject, int object, Section section) {
    String ownLabel =
        stripPrefix(
            SeatLabelRowSplitter.displayedLabel(venueObject),
            SeatLabelRowSplitter.displayedLabel(section));
    String ownId = stripPrefix(venueObject.label(), section.label());
    DrawnTable table =
        venueObject.kind() == ObjectKind.SEAT
            ? details.tablesOfChairs.get(venueObject.label())
            : null;
    String row =
        object >= 0
            ? rows.rowOf(object)
            : table == null ? "" : stripPrefix(table.label(), section.label());
    JsonObject labels =
        JsonObject.of(
            "own",
            JsonObject.of("label", stripPrefix(ownLabel, row), "type", objectType(venueObject)));
    int dash =
        row.isEmpty() ? -1 : ownId.startsWith(row + "-") ? row.length() : ownId.lastIndexOf('-');
    JsonObject ids = JsonObject.of("own", ownId.substring(dash + 1));
    if (dash > 0) {
      labels.put("parent", JsonObject.of("label", row, "type", table == null ? "row" : "table"));
      ids.put("parent", ownId.substring(0, dash));
    }
    SeatsioRequest.putIfPresent(labels, "section", SeatLabelRowSplitter.displayedLabel(section));
    SeatsioRequest.putIfPresent(ids, "section", section.label());
    return JsonObject.of("labels", labels, "ids", ids);
  }

  private static String stripPrefix(String label, String beginning) {
    return !beginning.isEmpty() && label.startsWith(beginning + "-")
        ? label.substring(beginning.length() + 1)
        : label;
  }

  private JsonObject addSeatFields(JsonObject info, VenueObject venueObject, int object) {
    int spot = object < 0 ? -1 : venue.spotOf(object);
    int run = spot < 0 ? -1 : venue.runAt(spot);
    if (run >= 0 && spot > venue.runStart(run)) {
      info.put("leftNeighbour", venue.objectAtSpot(spot - 1).label());
    }
    if (run >= 0 && spot + 1 < venue.runEnd(run)) {
      info.put("rightNeighbour", venue.objectAtSpot(spot + 1).label());
    }
    MARKS.forEach((field, mark) ->
        info.put(field, details.marks.getOrDefault(mark, Set.of()).contains(venueObject.label())));
    return info.put("isAccessible", venueObject.accessible())
        .put("isCompanionSeat", venueObject.companion())
        .put("hasRestrictedView", venueObject.restrictedView());
  }
}
