package io.seatkeeper.server.charts.drawing;

import io.seatkeeper.server.charts.details.ChartDetails;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The format-independent model of a parsed drawing, not yet validated. Missing strings are empty,
 * missing numbers are {@code NaN}, and lengths are in drawing units.
 */
public record Drawing(
    String name,
    List<DrawnCategory> categories,
    List<DrawnZone> zones,
    List<Floor> floors,
    ChartDetails details) {
  public Drawing(
      String name, List<DrawnCategory> categories, List<DrawnZone> zones, List<Floor> floors) {
    this(name, categories, zones, floors, ChartDetails.NONE);
  }

  /** The same without what is for sale. */
  Drawing withoutParts() {
    return new Drawing(
        name,
        categories,
        zones,
        floors.stream()
            .map(floor -> new Floor(floor.place, floor.focalPoint, List.of(), floor.scenery))
            .toList(),
        details);
  }

  public record DrawnCategory(
      String place, String key, String label, String color, boolean accessible) {}

  public record DrawnZone(String place, String key, String label, @Nullable Position focalPoint) {}

  /** A storey with coordinates of its own; most drawings have one. */
  public record Floor(
      String place, @Nullable Position focalPoint, List<Part> parts, List<Scenery> scenery) {}

  /**
   * A section, or what stands outside all sections.
   *
   * @param section what the section is called, empty for none
   * @param displayed what people read instead of that, empty for the same
   * @param prefix what the labels of the objects in it begin with, empty for nothing
   * @param offset is added to the positions of everything in it
   */
  public record Part(
      String place,
      String section,
      String displayed,
      String prefix,
      String zone,
      String entrance,
      String categoryKey,
      Position offset,
      List<Row> rows,
      List<Table> tables,
      List<Booth> booths,
      List<Area> areas) {}

  /**
   * Seats side by side.
   *
   * @param displayed is for people what {@code label} is for programs
   * @param aisles the seats that have an aisle before them, counted from 0; null where the gaps
   *     between the seats tell
   */
  public record Row(
      String place,
      String label,
      String displayed,
      Position offset,
      List<Seat> seats,
      @Nullable List<Integer> aisles) {
    /** A row whose gaps tell where its aisles are. */
    public Row(String place, String label, String displayed, Position offset, List<Seat> seats) {
      this(place, label, displayed, offset, seats, null);
    }
  }

  /**
   * Whole labels that a drawing gives, instead of parts that make them.
   *
   * @param label empty where the parts make it
   * @param displayed what people read instead; empty where the parts make it
   */
  public record ExplicitLabels(String label, String displayed) {
    public static final ExplicitLabels NOTHING = new ExplicitLabels("", "");
  }

  /** Something with a label of its own. */
  sealed interface LabelledObject permits Seat, Table, Booth, Area {
    String place();

    String label();

    /** Returns the label shown to buyers; empty if it is the same. */
    String displayed();

    ExplicitLabels given();
  }

  /**
   * A seat in a row, or a chair.
   *
   * @param within the location of its row or table in the input: one string per seat would take
   *     most of the memory
   * @param order its index there
   * @param id distinguishes seats with the same label; empty if labels suffice
   * @param companion whether it is for a wheelchair user's companion
   */
  public record Seat(
      String within,
      int order,
      String id,
      String label,
      String displayed,
      String categoryKey,
      Position at,
      boolean accessible,
      boolean companion,
      boolean restrictedView,
      ExplicitLabels given)
      implements LabelledObject {
    /** A seat with a free view and a label of its parts. */
    public Seat(
        String within,
        int order,
        String id,
        String label,
        String displayed,
        String categoryKey,
        Position at,
        boolean accessible,
        boolean companion) {
      this(
          within,
          order,
          id,
          label,
          displayed,
          categoryKey,
          at,
          accessible,
          companion,
          false,
          ExplicitLabels.NOTHING);
    }

    /** The location prefix of a seat from a list, whose order is its line number. */
    public static final String OF_LIST = "line ";

    @Override
    public String place() {
      return within.equals(OF_LIST) ? within + order : within + ".seats[" + order + "]";
    }

    public Seat withPosition(Position other) {
      return copyWith(label, categoryKey, other);
    }

    public Seat withLabel(String other) {
      return copyWith(other, categoryKey, at);
    }

    Seat withCategory(String category) {
      return copyWith(label, category, at);
    }

    private Seat copyWith(String label, String categoryKey, Position at) {
      return new Seat(
          within,
          order,
          id,
          label,
          displayed,
          categoryKey,
          at,
          accessible,
          companion,
          restrictedView,
          given);
    }
  }

  public record Table(
      String place,
      String label,
      String displayed,
      String categoryKey,
      boolean whole,
      Shape shape,
      List<Seat> chairs,
      ExplicitLabels given)
      implements LabelledObject {}

  public record Booth(
      String place,
      String label,
      String displayed,
      String categoryKey,
      boolean accessible,
      boolean restrictedView,
      Shape shape,
      ExplicitLabels given)
      implements LabelledObject {}

  /**
   * Places without numbers.
   *
   * @param whole whether one buyer takes all of them
   */
  public record Area(
      String place,
      String label,
      String displayed,
      String categoryKey,
      boolean whole,
      double capacity,
      boolean restrictedView,
      Shape shape,
      ExplicitLabels given)
      implements LabelledObject {
    /** An area with a free view and a label of its parts. */
    public Area(
        String place,
        String label,
        String displayed,
        String categoryKey,
        boolean whole,
        double capacity,
        Shape shape) {
      this(
          place,
          label,
          displayed,
          categoryKey,
          whole,
          capacity,
          false,
          shape,
          ExplicitLabels.NOTHING);
    }
  }

  /** Something that is not for sale. */
  public record Scenery(String text, String color, Shape shape) {}

  /** A point; either coordinate may be {@code NaN} or absurd. */
  public record Position(double x, double y) {
    public static final Position ORIGIN = new Position(0, 0);
    public static final Position UNKNOWN = new Position(Double.NaN, Double.NaN);

    public Position plus(Position other) {
      return new Position(x + other.x, y + other.y);
    }

    /** Whether it lies where things can be drawn. */
    public boolean isDrawable() {
      return Math.abs(x) <= DrawingLimits.MAX_COORDINATE
          && Math.abs(y) <= DrawingLimits.MAX_COORDINATE;
    }
  }

  /**
   * An element's centre and outline.
   *
   * @param corners a polygon, or empty for a point
   */
  public record Shape(Position center, List<Position> corners) {
    /** An upright rectangle that reaches so far from its middle. */
    public static Shape rectangleAround(Position center, Position reach) {
      return new Shape(
          center,
          List.of(
              center.plus(new Position(-reach.x(), -reach.y())),
              center.plus(new Position(reach.x(), -reach.y())),
              center.plus(reach),
              center.plus(new Position(-reach.x(), reach.y()))));
    }
  }

  /** The middle of the rectangle around some points. */
  public static Position boundingBoxCentre(List<Position> points) {
    double left = Double.POSITIVE_INFINITY;
    double upper = Double.POSITIVE_INFINITY;
    double right = Double.NEGATIVE_INFINITY;
    double lower = Double.NEGATIVE_INFINITY;
    for (Position point : points) {
      left = Math.min(left, point.x());
      right = Math.max(right, point.x());
      upper = Math.min(upper, point.y());
      lower = Math.max(lower, point.y());
    }
    return new Position((left + right) / 2, (upper + lower) / 2);
  }
}
