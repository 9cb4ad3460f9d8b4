package io.seatkeeper.server.charts.drawing;

import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.Outline;
import io.seatkeeper.server.charts.drawing.Drawing.Area;
import io.seatkeeper.server.charts.drawing.Drawing.Booth;
import io.seatkeeper.server.charts.drawing.Drawing.LabelledObject;
import io.seatkeeper.server.charts.drawing.Drawing.Part;
import io.seatkeeper.server.charts.drawing.Drawing.Position;
import io.seatkeeper.server.charts.drawing.Drawing.Row;
import io.seatkeeper.server.charts.drawing.Drawing.Seat;
import io.seatkeeper.server.charts.drawing.Drawing.Shape;
import io.seatkeeper.server.charts.drawing.Drawing.Table;
import io.seatkeeper.server.charts.drawing.SeatLabelParts.Group;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Validates, labels and positions the objects of a drawing one by one. An invalid object is
 * reported and skipped.
 */
public final class DrawingObjectPositioner {
  /** Seats.io's placeholder for a missing label. */
  private static final String UNLABELLED = "?";

  private static final int MAX_LISTED_CATEGORIES = 5;

  private final ImportErrors errors;
  private final Map<String, Integer> categories;
  private final Map<String, LabelledObject> byLabel = new HashMap<>();
  private final Map<String, Integer> repeated = new HashMap<>();

  /**
   * @param categories the index of every category's key
   */
  DrawingObjectPositioner(Map<String, Integer> categories, ImportErrors errors) {
    this.categories = categories;
    this.errors = errors;
  }

  /** Includes objects that could not be positioned. */
  int labelCount() {
    return byLabel.size();
  }

  /** Notes how many seats were renamed because of duplicate labels. */
  void reportRenamedSeats() {
    if (!repeated.isEmpty()) {
      errors.addNote(
          "Seats with the same name as another: "
              + repeated.values().stream().mapToInt(count -> count - 1).sum()
              + ". They are told apart by a number, such as "
              + repeated.keySet().iterator().next()
              + " (2). Give zones or rows names of their own, and import the drawing again.");
    }
  }

  /** The seats of a row, in order. A row without a name in a section is called like the section. */
  List<PositionedDrawingObject> positionRow(Part part, Row row) {
    boolean nameless = !part.section().isEmpty() && row.label().equals(UNLABELLED);
    String name = nameless ? "" : row.label();
    if (reportIfUnlabelled(row.place(), "row", name)) {
      return List.of();
    }
    Position offset = part.offset().plus(row.offset());
    List<PositionedDrawingObject> objects = new ArrayList<>(row.seats().size());
    for (Seat seat : row.seats()) {
      addSeat(objects, part, new Group(name, row.displayed()), offset, seat);
    }
    return objects;
  }

  /** The chairs of a table that is sold by the chair, or the whole table. */
  List<PositionedDrawingObject> positionTable(Part part, Table table) {
    boolean labelled = !table.label().isEmpty() && !table.label().equals(UNLABELLED);
    if (!labelled && table.given().label().isEmpty()) {
      reportMissingLabel(table.place(), "table");
      return List.of();
    }
    List<PositionedDrawingObject> objects = new ArrayList<>();
    if (table.whole()) {
      PositionedDrawingObject wholeTable = positionWholeTable(part, table);
      if (wholeTable != null) {
        objects.add(wholeTable);
      }
    } else {
      for (Seat chair : table.chairs()) {
        Seat owned =
            chair.categoryKey().isEmpty() ? chair.withCategory(table.categoryKey()) : chair;
        Group chairs = new Group(table.label(), table.displayed());
        addSeat(objects, part, chairs, part.offset(), owned);
      }
    }
    return objects;
  }

  private void addSeat(
      List<PositionedDrawingObject> objects, Part part, Group row, Position offset, Seat seat) {
    String label = label(seat, "seat", part.prefix(), row.name());
    String displayedLabel = displayedLabel(seat, "seat", part, row);
    int category = category(part, seat::place, label, seat.categoryKey());
    Position at = validatePosition(offset.plus(seat.at()), seat::place, label);
    if (!label.isEmpty() && category >= 0 && at != null) {
      objects.add(
          new PositionedDrawingObject(
              label,
              displayedLabel,
              ObjectKind.SEAT,
              category,
              toTenths(at.x()),
              toTenths(at.y()),
              seat.accessible(),
              seat.companion(),
              seat.restrictedView(),
              1,
              List.of()));
    }
  }

  private @Nullable PositionedDrawingObject positionWholeTable(Part part, Table table) {
    String label = label(table, "table", part.prefix(), "");
    if (table.chairs().isEmpty()) {
      errors.add(
          table.place(),
          label,
          ImportError.Code.EMPTY_TABLE,
          "Table " + label + " is sold whole and has no chairs: draw its chairs.");
      return null;
    }
    String categoryKey = table.categoryKey().isEmpty() ? part.categoryKey() : table.categoryKey();
    List<String> keys =
        table.chairs().stream()
            .map(chair -> chair.categoryKey().isEmpty() ? categoryKey : chair.categoryKey())
            .distinct()
            .toList();
    if (keys.size() > 1) {
      errors.add(
          table.place(),
          label,
          ImportError.Code.MIXED_CATEGORIES,
          "Table "
              + label
              + " is sold whole but its chairs are in the categories "
              + keys.stream()
                  .limit(MAX_LISTED_CATEGORIES)
                  .map(key -> key.isEmpty() ? "(none)" : key)
                  .collect(Collectors.joining(", "))
              + ": give all chairs one category, or sell the table by the chair.");
      return null;
    }
    Position center = table.shape().center();
    if (Double.isNaN(center.x())) {
      center = Drawing.boundingBoxCentre(table.chairs().stream().map(Seat::at).toList());
    }
    boolean accessible = table.chairs().stream().anyMatch(Seat::accessible);
    return positionShape(
        part,
        new ShapedObject(
            table.place(),
            label,
            displayedLabel(table, "table", part, Group.NONE),
            ObjectKind.TABLE,
            keys.getFirst(),
            accessible,
            table.chairs().stream().anyMatch(Seat::restrictedView),
            table.chairs().size(),
            new Shape(center, table.shape().corners())));
  }

  /** A booth, or null when it has a fault. */
  @Nullable PositionedDrawingObject positionBooth(Part part, Booth booth) {
    String label = label(booth, "booth", part.prefix(), "");
    return positionShape(
        part,
        new ShapedObject(
            booth.place(),
            label,
            displayedLabel(booth, "booth", part, Group.NONE),
            ObjectKind.BOOTH,
            booth.categoryKey(),
            booth.accessible(),
            booth.restrictedView(),
            1,
            booth.shape()));
  }

  /**
   * An area, or null when it has a fault. One that is sold whole has one buyer: it is sold like a
   * table.
   */
  @Nullable PositionedDrawingObject positionArea(Part part, Area area) {
    String label = label(area, "area", part.prefix(), "");
    boolean sound =
        area.capacity() >= 1
            && area.capacity() <= DrawingLimits.MAX_AREA_CAPACITY
            && area.capacity() == Math.rint(area.capacity());
    if (!sound) {
      errors.add(
          area.place(),
          label,
          ImportError.Code.NO_CAPACITY,
          "Area "
              + label
              + " has no usable capacity: give it a whole number from 1 to "
              + DrawingLimits.MAX_AREA_CAPACITY
              + ".");
    }
    PositionedDrawingObject object =
        positionShape(
            part,
            new ShapedObject(
                area.place(),
                label,
                displayedLabel(area, "area", part, Group.NONE),
                area.whole() ? ObjectKind.TABLE : ObjectKind.AREA,
                area.categoryKey(),
                false,
                area.restrictedView(),
                sound ? (int) area.capacity() : 1,
                area.shape()));
    return sound ? object : null;
  }

  private record ShapedObject(
      String place,
      String label,
      String displayed,
      ObjectKind kind,
      String categoryKey,
      boolean accessible,
      boolean restrictedView,
      int capacity,
      Shape shape) {}

  private @Nullable PositionedDrawingObject positionShape(Part part, ShapedObject object) {
    int category = category(part, object::place, object.label(), object.categoryKey());
    Position at = part.offset().plus(object.shape().center());
    if (validatePosition(at, object::place, object.label()) == null
        || object.label().isEmpty()
        || category < 0) {
      return null;
    }
    return new PositionedDrawingObject(
        object.label(),
        object.displayed(),
        object.kind(),
        category,
        toTenths(at.x()),
        toTenths(at.y()),
        object.accessible(),
        false,
        object.restrictedView(),
        object.capacity(),
        corners(part.offset(), object.shape().corners()));
  }

  /** The whole label of an object, or empty when it can have none. */
  private String label(LabelledObject object, String kind, String prefix, String group) {
    if (!object.given().label().isEmpty()) {
      String givenLabel = object.given().label();
      return validateLabel(object, kind, givenLabel) ? claimUniqueLabel(object, givenLabel) : "";
    }
    String ownLabel = object.label();
    if (ownLabel.isEmpty() || ownLabel.equals(UNLABELLED)) {
      reportMissingLabel(object.place(), kind);
      return "";
    }
    String label = SeatLabelParts.join(prefix, group, ownLabel);
    return validateLabel(object, kind, label) ? claimUniqueLabel(object, label) : "";
  }

  /** Returns the label shown to buyers; empty if it is the same. */
  private String displayedLabel(LabelledObject object, String kind, Part part, Group group) {
    if (!object.given().displayed().isEmpty()) {
      String givenLabel = object.given().displayed();
      return validateLabel(object, kind, givenLabel) ? givenLabel : "";
    }
    if (part.displayed().isEmpty() && group.shown().isEmpty() && object.displayed().isEmpty()) {
      return "";
    }
    String displayedLabel =
        SeatLabelParts.join(
            firstNonEmpty(part.displayed(), part.section()),
            firstNonEmpty(group.shown(), group.name()),
            firstNonEmpty(object.displayed(), object.label()));
    return validateLabel(object, kind, displayedLabel) ? displayedLabel : "";
  }

  private static String firstNonEmpty(String displayedLabel, String label) {
    return displayedLabel.isEmpty() ? label : displayedLabel;
  }

  private boolean validateLabel(LabelledObject object, String kind, String label) {
    if (label.length() > DrawingLimits.MAX_LABEL_LENGTH
        || label.chars().anyMatch(Character::isISOControl)) {
      errors.add(
          object.place(),
          label.substring(0, Math.min(label.length(), 40)),
          ImportError.Code.BAD_LABEL,
          "The label of this "
              + kind
              + " has control characters or more than "
              + DrawingLimits.MAX_LABEL_LENGTH
              + " characters: choose a shorter, plain one.");
      return false;
    }
    return true;
  }

  private String claimUniqueLabel(LabelledObject object, String label) {
    LabelledObject first = byLabel.putIfAbsent(label, object);
    if (first == null) {
      return label;
    }
    if (first instanceof Seat seat
        && object instanceof Seat other
        && !seat.id().equals(other.id())) {
      return numberDuplicateLabel(label, other);
    }
    errors.add(
        object.place(),
        label,
        ImportError.Code.DUPLICATE_LABEL,
        "The label "
            + label
            + " is already used at "
            + first.place()
            + ": give one of them a different label.");
    return "";
  }

  /** A label for a seat that shares its name, but not its id, with another one. */
  private String numberDuplicateLabel(String label, Seat seat) {
    String freeLabel;
    do {
      freeLabel = label + " (" + repeated.merge(label, 2, (count, _) -> count + 1) + ")";
    } while (byLabel.putIfAbsent(freeLabel, seat) != null);
    return freeLabel;
  }

  /** Whether a row or section is marked as unlabelled, which is then reported. */
  boolean reportIfUnlabelled(String place, String kind, String label) {
    if (label.equals(UNLABELLED)) {
      reportMissingLabel(place, kind);
      return true;
    }
    return false;
  }

  private void reportMissingLabel(String place, String kind) {
    errors.add(
        place,
        "",
        ImportError.Code.MISSING_LABEL,
        "This " + kind + " has no label: give it one to print on tickets.");
  }

  private int category(Part part, Supplier<String> place, String label, String key) {
    String effectiveKey = key.isEmpty() ? part.categoryKey() : key;
    if (effectiveKey.isEmpty()) {
      errors.add(
          place.get(),
          label,
          ImportError.Code.NO_CATEGORY,
          nameOf(label) + " has no category, and neither has its section: choose one.");
      return -1;
    }
    Integer category = categories.get(effectiveKey);
    if (category == null) {
      errors.add(
          place.get(),
          label,
          ImportError.Code.UNKNOWN_CATEGORY,
          nameOf(label)
              + " is in the category "
              + effectiveKey
              + ", which the drawing does not list: add the category, or choose another.");
      return -1;
    }
    return category;
  }

  private @Nullable Position validatePosition(Position at, Supplier<String> place, String label) {
    if (at.isDrawable()) {
      return at;
    }
    errors.add(
        place.get(),
        label,
        ImportError.Code.BAD_POSITION,
        nameOf(label)
            + " has no usable position: its coordinates must be numbers no farther than "
            + (long) DrawingLimits.MAX_COORDINATE
            + " from the origin.");
    return null;
  }

  private static String nameOf(String label) {
    return label.isEmpty() ? "This object" : label;
  }

  /** The corners of an outline, fewer when there are too many; none when one lies too far. */
  public static List<Outline.Point> corners(Position offset, List<Position> corners) {
    List<Outline.Point> points = new ArrayList<>();
    int step = Math.ceilDiv(corners.size(), Outline.MAX_POINTS);
    for (int corner = 0; corner < corners.size(); corner += step) {
      Position at = offset.plus(corners.get(corner));
      if (!at.isDrawable()) {
        return List.of();
      }
      points.add(toPoint(at));
    }
    return points;
  }

  public static Outline.Point toPoint(Position at) {
    return new Outline.Point(toTenths(at.x()), toTenths(at.y()));
  }

  private static int toTenths(double units) {
    return (int) Math.round(units * 10);
  }
}
