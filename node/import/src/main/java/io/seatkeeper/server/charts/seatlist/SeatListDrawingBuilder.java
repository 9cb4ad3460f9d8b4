package io.seatkeeper.server.charts.seatlist;

import io.seatkeeper.server.charts.drawing.AisleDetector;
import io.seatkeeper.server.charts.drawing.Drawing;
import io.seatkeeper.server.charts.drawing.Drawing.Area;
import io.seatkeeper.server.charts.drawing.Drawing.Floor;
import io.seatkeeper.server.charts.drawing.Drawing.Part;
import io.seatkeeper.server.charts.drawing.Drawing.Position;
import io.seatkeeper.server.charts.drawing.Drawing.Row;
import io.seatkeeper.server.charts.drawing.Drawing.Seat;
import io.seatkeeper.server.charts.drawing.Drawing.Shape;
import io.seatkeeper.server.charts.drawing.DrawingObjectPositioner;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the drawing of a seat list, using the list's positions or else those of {@link
 * SeatListAutoLayout}.
 */
final class SeatListDrawingBuilder {
  /** From seat to seat and from row to row, as theatres have them. */
  static final double SEAT_CENTIMETRES = 50;

  static final double ROW_CENTIMETRES = 90;

  /** A standing area is as wide as so many seats at least. */
  private static final int AREA_SEATS = 10;

  private final Map<String, Section> sections;
  private final SeatListCategories categories;
  private final @Nullable Position stage;

  /** Null if the list has positions. */
  private final @Nullable SeatOrderResolver resolver;

  static final class Section {
    final Map<String, ImportedSeatRow> rows = new TreeMap<>(SeatListAutoLayout.NATURAL_ORDER);
    final List<Area> areas = new ArrayList<>();

    /** Areas that are called as the section is. */
    final List<Area> whole = new ArrayList<>();

    ImportedSeatRow row(String name) {
      return rows.computeIfAbsent(name, _ -> new ImportedSeatRow());
    }

    /** In rows; an area is as deep as two. */
    int height() {
      return rows.size() + 2 * (areas.size() + whole.size());
    }
  }

  private SeatListDrawingBuilder(
      Map<String, Section> sections,
      SeatListCategories categories,
      @Nullable SeatOrderResolver resolver,
      @Nullable Position stage) {
    this.sections = sections;
    this.categories = categories;
    this.resolver = resolver;
    this.stage = stage;
  }

  /**
   * Creates a builder for a list with positions.
   *
   * @param sections by name, as the list has them
   * @param stage null where the list has none
   */
  static SeatListDrawingBuilder withPositions(
      Map<String, Section> sections, SeatListCategories categories, @Nullable Position stage) {
    return new SeatListDrawingBuilder(sections, categories, null, stage);
  }

  /** Creates a builder for a list with only names. */
  static SeatListDrawingBuilder withAutoLayout(
      Map<String, Section> sections, SeatListCategories categories, SeatOrderResolver resolver) {
    return new SeatListDrawingBuilder(
        sections, categories, resolver, new Position(0, -3.0 * SeatListAutoLayout.PITCH));
  }

  /** Draws it, with a stage where that has a name. */
  Drawing build(String title, String stageName) {
    Map<String, Position> corners =
        SeatListAutoLayout.placeBlocks(
            sections.entrySet().stream()
                .map(entry ->
                    new SeatListAutoLayout.Block(
                        entry.getKey(), width(entry.getValue()), entry.getValue().height()))
                .toList());
    boolean placed = resolver == null;
    UnaryOperator<Position> scale = placed ? scaleToSeatPitch() : gridToCentimetres(corners);
    List<Part> parts = new ArrayList<>();
    sections.forEach((name, section) -> {
      Position corner =
          placed ? Position.ORIGIN : scale.apply(corners.getOrDefault(name, Position.ORIGIN));
      int width = width(section);
      List<Row> rows = new ArrayList<>();
      section.rows.forEach((row, seats) ->
          rows.add(
              resolver == null
                  ? placedRow(row, seats, scale)
                  : autoLayoutRow(width, rows.size(), row, resolver.layoutOf(seats), scale)));
      List<Area> areas = areas(section, width, section.areas, 0, scale);
      parts.add(
          new Part("", name, "", name, "", "", "", corner, rows, List.of(), List.of(), areas));
      if (!section.whole.isEmpty()) {
        List<Area> wholeAreas = areas(section, width, section.whole, section.areas.size(), scale);
        parts.add(
            new Part(
                "", name, "", "", "", "", "", corner, List.of(), List.of(), List.of(), wholeAreas));
      }
    });
    Position focus = stage == null ? null : scale.apply(stage);
    return new Drawing(
        title,
        categories.toDrawnCategories(),
        List.of(),
        List.of(
            new Floor(
                "",
                focus,
                parts,
                !stageName.isEmpty() && focus != null
                    ? List.of(stageAt(stageName, focus, parts))
                    : List.of())));
  }

  /** Half as wide as the seats, and one row deep: that is the room that its cell has. */
  private static Drawing.Scenery stageAt(String name, Position middle, List<Part> parts) {
    DoubleSummaryStatistics seats =
        parts.stream()
            .flatMap(part -> part.rows().stream())
            .flatMap(row -> row.seats().stream())
            .mapToDouble(seat -> seat.at().x())
            .summaryStatistics();
    double width = Math.max(2 * SEAT_CENTIMETRES, (seats.getMax() - seats.getMin()) / 4);
    return new Drawing.Scenery(
        name, "", Shape.rectangleAround(middle, new Position(width, ROW_CENTIMETRES / 2)));
  }

  /** Converts the layout's grid to centimetres, unless the venue would be too large to draw. */
  private UnaryOperator<Position> gridToCentimetres(Map<String, Position> corners) {
    double scaleX = SEAT_CENTIMETRES / SeatListAutoLayout.PITCH;
    double scaleY = ROW_CENTIMETRES / SeatListAutoLayout.PITCH;
    UnaryOperator<Position> scale = at -> new Position(at.x() * scaleX, at.y() * scaleY);
    boolean fits =
        sections.entrySet().stream()
            .allMatch(entry -> {
              Position corner = corners.getOrDefault(entry.getKey(), Position.ORIGIN);
              Position end =
                  corner.plus(gridPosition(width(entry.getValue()), entry.getValue().height()));
              return scale.apply(corner).isDrawable() && scale.apply(end).isDrawable();
            });
    return fits ? scale : at -> at;
  }

  /**
   * Lists count in metres, in pixels or in seats: neighbours are to stand as far apart as usual.
   */
  private UnaryOperator<Position> scaleToSeatPitch() {
    List<Double> gaps = new ArrayList<>();
    for (Section section : sections.values()) {
      for (ImportedSeatRow row : section.rows.values()) {
        List<Seat> seats = orderSeatsByPosition(row).stream().map(row.seats::get).toList();
        for (int seat = 1; seat < seats.size(); seat++) {
          Position point = seats.get(seat - 1).at();
          Position next = seats.get(seat).at();
          gaps.add(Math.hypot(next.x() - point.x(), next.y() - point.y()));
        }
      }
    }
    gaps.removeIf(gap -> !(gap > 0));
    gaps.sort(Comparator.naturalOrder());
    double factor = gaps.isEmpty() ? 1 : SEAT_CENTIMETRES / gaps.get(gaps.size() / 2);
    return at -> new Position(at.x() * factor, at.y() * factor);
  }

  /**
   * The seats from one end to the other, by their places in the list; rows may run down the map.
   */
  private static List<Integer> orderSeatsByPosition(ImportedSeatRow row) {
    DoubleSummaryStatistics xRange =
        row.seats.stream().mapToDouble(seat -> seat.at().x()).summaryStatistics();
    DoubleSummaryStatistics yRange =
        row.seats.stream().mapToDouble(seat -> seat.at().y()).summaryStatistics();
    boolean runsDown = yRange.getMax() - yRange.getMin() > xRange.getMax() - xRange.getMin();
    return IntStream.range(0, row.seats.size())
        .boxed()
        .sorted(
            Comparator.comparingDouble(
                at -> runsDown ? row.seats.get(at).at().y() : row.seats.get(at).at().x()))
        .toList();
  }

  private static Row placedRow(String name, ImportedSeatRow row, UnaryOperator<Position> scale) {
    List<Integer> order = orderSeatsByPosition(row);
    List<Seat> seats =
        order.stream()
            .map(row.seats::get)
            .map(seat -> seat.withPosition(scale.apply(seat.at())))
            .toList();
    List<Integer> aisles =
        new ArrayList<>(
            AisleDetector.find(
                seats.stream().map(Seat::at).map(DrawingObjectPositioner::toPoint).toList()));
    IntStream.range(1, order.size())
        .filter(i -> row.hasAisleAfter(Math.min(order.get(i - 1), order.get(i))))
        .forEach(aisles::add);
    return new Row("", name, "", Position.ORIGIN, seats, aisles);
  }

  private static Row autoLayoutRow(
      int width,
      int number,
      String name,
      ImportedSeatRow.RowLayout row,
      UnaryOperator<Position> scale) {
    double left = (width - row.width()) / 2.0;
    List<Seat> seats = new ArrayList<>();
    row.seats()
        .forEach(seat ->
            seats.add(
                seat.withPosition(
                    scale.apply(gridPosition(left + row.places().get(seats.size()), number)))));
    return new Row("", name, "", Position.ORIGIN, seats, row.aisles());
  }

  /** Of the longest row, in seats. */
  private int width(Section section) {
    SeatOrderResolver orderResolver = resolver;
    if (orderResolver == null) {
      return 1;
    }
    int seats =
        section.rows.values().stream()
            .mapToInt(row -> orderResolver.layoutOf(row).width())
            .max()
            .orElse(1);
    return section.areas.isEmpty() && section.whole.isEmpty() ? seats : Math.max(seats, AREA_SEATS);
  }

  /** Areas behind the rows of a section, and behind so many others. */
  private List<Area> areas(
      Section section, int width, List<Area> areas, int others, UnaryOperator<Position> scale) {
    List<Area> result = new ArrayList<>();
    for (Area area : areas) {
      double row = section.rows.size() + 2 * (others + result.size()) + 0.75;
      // Without an outline the map would let it grow over the seats.
      Shape shape =
          resolver == null
              ? new Shape(scale.apply(area.shape().center()), List.of())
              : Shape.rectangleAround(
                  scale.apply(gridPosition((width - 1) / 2.0, row)),
                  scale.apply(gridPosition(width / 2.0, 0.9)));
      result.add(
          new Area(
              area.place(), area.label(), "", area.categoryKey(), false, area.capacity(), shape));
    }
    return result;
  }

  private static Position gridPosition(double column, double row) {
    return new Position(column * SeatListAutoLayout.PITCH, row * SeatListAutoLayout.PITCH);
  }
}
