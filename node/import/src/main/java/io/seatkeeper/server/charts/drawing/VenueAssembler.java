package io.seatkeeper.server.charts.drawing;

import io.seatkeeper.core.chart.Category;
import io.seatkeeper.core.chart.Decoration;
import io.seatkeeper.core.chart.Outline;
import io.seatkeeper.core.chart.Section;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueBuilder;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.chart.Zone;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.server.charts.details.ChartDetails;
import io.seatkeeper.server.charts.drawing.Drawing.DrawnCategory;
import io.seatkeeper.server.charts.drawing.Drawing.DrawnZone;
import io.seatkeeper.server.charts.drawing.Drawing.Floor;
import io.seatkeeper.server.charts.drawing.Drawing.Part;
import io.seatkeeper.server.charts.drawing.Drawing.Position;
import io.seatkeeper.server.charts.drawing.Drawing.Row;
import io.seatkeeper.server.charts.drawing.Drawing.Scenery;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Builds a venue from a parsed drawing.
 *
 * <p>An object's distance is measured on its own floor: to the focal point of its zone, else of its
 * floor, else to the centre of the floor's sellable objects. Floors share one map, each drawn below
 * the previous one.
 */
public final class VenueAssembler {
  private static final Pattern COLOR =
      Pattern.compile("#[0-9a-fA-F]{3,8}|[a-zA-Z]{1,30}|rgba?\\([0-9., %]{1,40}\\)");
  private static final int MAX_DECORATIONS = 10_000;

  /** The vertical gap between floors on the map, in tenths of a drawing unit. */
  static final int FLOOR_GAP = 400;

  private static final int MAX_FLOORS = 40;

  private Drawing drawing;
  private final ImportErrors errors;
  private final Map<String, Integer> categories = new HashMap<>();
  private final Map<String, DrawnZone> zones = new HashMap<>();
  private final Map<String, Section> sections = new LinkedHashMap<>();

  public VenueAssembler(Drawing drawing, ImportErrors errors) {
    this.drawing = drawing;
    this.errors = errors;
  }

  /** Objects that stand in one part, in runs of neighbours or alone. */
  private record PlacedPart(
      String zone,
      String section,
      List<List<PositionedDrawingObject>> runs,
      List<PositionedDrawingObject> alone) {}

  /** The venue, or null when the drawing has faults. */
  public @Nullable Venue assemble() {
    checkCategories();
    checkZones();
    if (drawing.floors().size() > MAX_FLOORS) {
      reportLimitExceeded(MAX_FLOORS + " floors");
      return null;
    }
    if (categories.size() > Limits.CHART_CATEGORIES) {
      reportLimitExceeded(Limits.CHART_CATEGORIES + " categories");
      return null;
    }
    List<List<PlacedPart>> floors = positionObjects();
    if (floors == null) {
      return null;
    }
    // The seats as they were drawn take as much memory as those of the venue.
    drawing = drawing.withoutParts();
    Venue venue = build(floors);
    if (venue.totalCapacity() > Limits.CHART_CAPACITY) {
      reportLimitExceeded(Limits.CHART_CAPACITY + " people");
      return null;
    }
    return venue;
  }

  public ChartDetails details() {
    return drawing.details();
  }

  /** Returns the sellable objects by floor; null if the drawing has errors. */
  private @Nullable List<List<PlacedPart>> positionObjects() {
    DrawingObjectPositioner placer = new DrawingObjectPositioner(categories, errors);
    List<List<PlacedPart>> floors = new ArrayList<>();
    for (Floor floor : drawing.floors()) {
      List<PlacedPart> parts = new ArrayList<>();
      for (Part part : floor.parts()) {
        if (checkSection(placer, part)) {
          parts.add(positionObjects(placer, part));
        }
        if (placer.labelCount() > DrawingLimits.MAX_OBJECTS) {
          reportLimitExceeded(DrawingLimits.MAX_OBJECTS + " objects");
          return null;
        }
        if (sections.size() > Limits.CHART_SECTIONS) {
          reportLimitExceeded(Limits.CHART_SECTIONS + " sections");
          return null;
        }
      }
      floors.add(parts);
    }
    if (placer.labelCount() == 0 && errors.isEmpty()) {
      errors.add(
          "",
          "",
          ImportError.Code.NOTHING_FOR_SALE,
          "The drawing has no seats, tables, booths or areas: draw what is for sale.");
    }
    if (!errors.isEmpty()) {
      return null;
    }
    placer.reportRenamedSeats();
    return floors;
  }

  private void reportLimitExceeded(String limit) {
    errors.add(
        "",
        "",
        ImportError.Code.TOO_MANY_OBJECTS,
        "The drawing exceeds the maximum of " + limit + ": split the venue.");
  }

  private void checkCategories() {
    for (DrawnCategory category : drawing.categories()) {
      if (category.key().isEmpty()) {
        errors.add(
            category.place(),
            category.label(),
            ImportError.Code.MISSING_FIELD,
            "This category has no key (in a pretix plan: no name): give it one.");
      } else if (category.key().length() > DrawingLimits.MAX_KEY_LENGTH) {
        errors.add(
            category.place(),
            category.key().substring(0, 40),
            ImportError.Code.BAD_LABEL,
            "The key of this category (in a pretix plan: its name) has more than "
                + DrawingLimits.MAX_KEY_LENGTH
                + " characters: choose a shorter one.");
      } else if (categories.putIfAbsent(category.key(), categories.size()) != null) {
        reportDuplicateKey(category.place(), "category", category.key());
      }
    }
  }

  private void checkZones() {
    for (DrawnZone zone : drawing.zones()) {
      if (zone.key().isEmpty()) {
        errors.add(
            zone.place(),
            zone.label(),
            ImportError.Code.MISSING_FIELD,
            "This zone has no key: give it one.");
      } else if (zones.putIfAbsent(zone.key(), zone) != null) {
        reportDuplicateKey(zone.place(), "zone", zone.key());
      }
      checkFocalPoint(zone.focalPoint(), zone.place());
    }
    for (Floor floor : drawing.floors()) {
      checkFocalPoint(floor.focalPoint(), floor.place());
    }
  }

  private void reportDuplicateKey(String place, String kind, String key) {
    errors.add(
        place,
        key,
        ImportError.Code.DUPLICATE_KEY,
        "The drawing defines the " + kind + " " + key + " twice: give one of them another key.");
  }

  private void checkFocalPoint(@Nullable Position focalPoint, String place) {
    if (focalPoint != null && !focalPoint.isDrawable()) {
      errors.add(
          place + ".focalPoint",
          "",
          ImportError.Code.BAD_POSITION,
          "The focal point has no usable position: set it again, or remove it.");
    }
  }

  /** Whether a part can hold objects. */
  private boolean checkSection(DrawingObjectPositioner placer, Part part) {
    boolean empty =
        part.rows().isEmpty()
            && part.tables().isEmpty()
            && part.booths().isEmpty()
            && part.areas().isEmpty();
    if (empty || placer.reportIfUnlabelled(part.place(), "section", part.section())) {
      return false;
    }
    if (!part.zone().isEmpty() && !zones.containsKey(part.zone())) {
      errors.add(
          part.place(),
          part.section(),
          ImportError.Code.UNKNOWN_ZONE,
          "Section "
              + part.section()
              + " is in the zone "
              + part.zone()
              + ", which the drawing does not list: add the zone, or choose another.");
      return false;
    }
    Section section =
        new Section(
            part.section(),
            part.zone(),
            part.entrance(),
            displayedLabel(part.section(), part.displayed()));
    Section first = sections.putIfAbsent(part.section(), section);
    boolean differs =
        first != null
            && !(first.zone().equals(part.zone()) && first.entrance().equals(part.entrance()));
    if (differs) {
      errors.add(
          part.place(),
          part.section(),
          ImportError.Code.DUPLICATE_SECTION,
          "Another section is called "
              + part.section()
              + " and has another zone or entrance: give one of them another label.");
      return false;
    }
    return true;
  }

  private PlacedPart positionObjects(DrawingObjectPositioner placer, Part part) {
    List<List<PositionedDrawingObject>> runs = new ArrayList<>();
    List<PositionedDrawingObject> objects = new ArrayList<>();
    for (Row row : part.rows()) {
      List<PositionedDrawingObject> seats = placer.positionRow(part, row);
      runs.addAll(
          row.aisles() == null
              ? AisleDetector.split(seats)
              : AisleDetector.split(seats, row.aisles()));
    }
    part.tables().forEach(table -> objects.addAll(placer.positionTable(part, table)));
    part.booths().forEach(booth -> addIfPresent(objects, placer.positionBooth(part, booth)));
    part.areas().forEach(area -> addIfPresent(objects, placer.positionArea(part, area)));
    return new PlacedPart(part.zone(), part.section(), runs, objects);
  }

  private static void addIfPresent(
      List<PositionedDrawingObject> objects, @Nullable PositionedDrawingObject object) {
    if (object != null) {
      objects.add(object);
    }
  }

  private Venue build(List<List<PlacedPart>> floors) {
    VenueBuilder venue = new VenueBuilder(drawing.name());
    for (DrawnCategory category : drawing.categories()) {
      venue.category(
          new Category(
              category.key(),
              category.label(),
              sanitiseColour(category.color()),
              category.accessible()));
    }
    drawing.zones().forEach(zone -> venue.zone(new Zone(zone.key(), zone.label())));
    Map<String, Integer> sectionIndexes = new HashMap<>();
    sections.forEach((label, section) -> sectionIndexes.put(label, venue.section(section)));
    int shift = 0;
    int decorations = 0;
    for (int number = 0; number < floors.size(); number++) {
      Floor floor = drawing.floors().get(number);
      Extent extent = new Extent();
      floors.get(number).forEach(extent::include);
      if (extent.isEmpty()) {
        continue;
      }
      int offsetY = number == 0 ? 0 : shift - extent.upper;
      for (PlacedPart part : floors.get(number)) {
        Position focalPoint = focalPoint(part, floor, extent);
        int section = sectionIndexes.getOrDefault(part.section(), 0);
        addPart(venue, part, new Placement(section, focalPoint, offsetY));
      }
      for (Scenery scenery : floor.scenery()) {
        Decoration decoration = decoration(scenery, offsetY);
        if (decoration != null && decorations++ < MAX_DECORATIONS) {
          venue.decoration(decoration);
        }
      }
      shift = offsetY + extent.lower + FLOOR_GAP;
    }
    return venue.build();
  }

  /** The section, focal point and floor offset shared by the objects of one part. */
  private record Placement(int section, Position focalPoint, int down) {}

  private void addPart(VenueBuilder venue, PlacedPart part, Placement spot) {
    for (List<PositionedDrawingObject> run : part.runs()) {
      venue.addRun(run.stream().map(seat -> venueObject(seat, spot)).toList());
    }
    for (PositionedDrawingObject object : part.alone()) {
      int index = venue.object(venueObject(object, spot));
      if (!object.corners().isEmpty()) {
        List<Outline.Point> corners =
            object.corners().stream()
                .map(point -> new Outline.Point(point.x(), point.y() + spot.down()))
                .toList();
        venue.outline(new Outline(index, corners));
      }
    }
  }

  /**
   * A category for wheelchairs may have the companions' seats, too: those are for no wheelchair.
   */
  private VenueObject venueObject(PositionedDrawingObject object, Placement spot) {
    double dx = object.x() - spot.focalPoint().x() * 10;
    double dy = object.y() - spot.focalPoint().y() * 10;
    boolean companion = object.companion();
    boolean accessible =
        object.accessible()
            || (!companion && drawing.categories().get(object.category()).accessible());
    return new VenueObject(
        object.label(),
        object.kind(),
        object.category(),
        spot.section(),
        object.x(),
        object.y() + spot.down(),
        (int) Math.round(Math.hypot(dx, dy)),
        accessible,
        object.capacity(),
        displayedLabel(object.label(), object.displayed()),
        companion,
        object.restrictedView());
  }

  /** Returns the label shown to buyers; empty to show the label itself. */
  private static String displayedLabel(String label, String displayed) {
    return displayed.equals(label) ? "" : displayed;
  }

  private Position focalPoint(PlacedPart part, Floor floor, Extent extent) {
    DrawnZone zone = zones.get(part.zone());
    if (zone != null && zone.focalPoint() != null) {
      return zone.focalPoint();
    }
    return floor.focalPoint() != null ? floor.focalPoint() : extent.middle();
  }

  private @Nullable Decoration decoration(Scenery scenery, int shift) {
    Position center = scenery.shape().center();
    if (!center.isDrawable()
        || !scenery.shape().corners().stream().allMatch(Position::isDrawable)
        || (scenery.shape().corners().isEmpty() && scenery.text().isEmpty())) {
      return null;
    }
    List<Outline.Point> points =
        scenery.shape().corners().stream().map(DrawingObjectPositioner::toPoint).toList();
    Extent extent = new Extent();
    extent.include(DrawingObjectPositioner.toPoint(center));
    points.forEach(extent::include);
    List<Outline.Point> corners = List.of();
    if (points.size() > 2 && !extent.matchesCorners(points)) {
      corners =
          DrawingObjectPositioner.corners(new Position(0, shift / 10.0), scenery.shape().corners());
    }
    String text = scenery.text();
    return new Decoration(
        truncateLabel(text),
        extent.left,
        extent.upper + shift,
        extent.right - extent.left,
        extent.lower - extent.upper,
        sanitiseColour(scenery.color()),
        corners);
  }

  /** The text that a decoration can have, not cut within a character. */
  private static String truncateLabel(String text) {
    int end = Math.min(text.length(), DrawingLimits.MAX_LABEL_LENGTH);
    boolean cut = end < text.length() && Character.isHighSurrogate(text.charAt(end - 1));
    return text.substring(0, cut ? end - 1 : end);
  }

  private static String sanitiseColour(String color) {
    return COLOR.matcher(color).matches() ? color : "";
  }

  /** The rectangle around some objects, in tenths. */
  private static final class Extent {
    private int left = Integer.MAX_VALUE;
    private int upper = Integer.MAX_VALUE;
    private int right = Integer.MIN_VALUE;
    private int lower = Integer.MIN_VALUE;

    private void include(Outline.Point point) {
      left = Math.min(left, point.x());
      right = Math.max(right, point.x());
      upper = Math.min(upper, point.y());
      lower = Math.max(lower, point.y());
    }

    private void include(PositionedDrawingObject object) {
      include(new Outline.Point(object.x(), object.y()));
      object.corners().forEach(this::include);
    }

    private void include(PlacedPart part) {
      part.runs().forEach(run -> run.forEach(this::include));
      part.alone().forEach(this::include);
    }

    private boolean isEmpty() {
      return left > right;
    }

    /** Whether some corners are those of this rectangle, and no others. */
    private boolean matchesCorners(List<Outline.Point> corners) {
      return corners.size() == 4
          && corners.stream()
              .allMatch(corner ->
                  (corner.x() == left || corner.x() == right)
                      && (corner.y() == upper || corner.y() == lower))
          && (left == right || upper == lower || Set.copyOf(corners).size() == 4);
    }

    private Position middle() {
      return new Position(((long) left + right) / 20.0, ((long) upper + lower) / 20.0);
    }
  }
}
