package io.seatkeeper.server.charts.jsonformats;

import io.seatkeeper.server.charts.drawing.Drawing;
import io.seatkeeper.server.charts.drawing.Drawing.Position;
import io.seatkeeper.server.charts.drawing.Drawing.Shape;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The position, rotation and extent of an element in Seatkeeper's own format. The corners of its
 * outline are relative to its position.
 */
final class GeometryFields {
  static final int ROUND_CORNERS = 32;
  private static final int MAX_CORNERS = 10_000;

  private final DrawingCursor cursor;
  private final List<Position> outline = new ArrayList<>();
  private double x = Double.NaN;
  private double y = Double.NaN;
  private double degrees;
  private double width;
  private double height;
  private boolean round;

  GeometryFields(DrawingCursor cursor) {
    this.cursor = cursor;
  }

  void readField(String field) throws IOException {
    switch (field) {
      case "x" -> x = cursor.number();
      case "y" -> y = cursor.number();
      case "turn" -> degrees = cursor.number();
      case "width" -> width = cursor.number();
      case "height" -> height = cursor.number();
      case "shape" -> round = cursor.text().equals("round");
      case "outline" ->
          cursor.readArray(() -> {
            if (outline.size() < MAX_CORNERS) {
              outline.add(cursor.coordinatePair());
            }
          });
      default -> {}
    }
  }

  Position position() {
    return new Position(x, y);
  }

  boolean isRotated() {
    return Double.isFinite(degrees) && degrees % 360 != 0;
  }

  /** Rotates a point that is relative to the element's position. */
  Position rotate(Position point) {
    if (!isRotated()) {
      return point;
    }
    double angle = Math.toRadians(degrees);
    double cos = Math.cos(angle);
    double sin = Math.sin(angle);
    return new Position(point.x() * cos - point.y() * sin, point.x() * sin + point.y() * cos);
  }

  /**
   * Returns the outline relative to the element's position. Its centre is that position, or the
   * outline's own centre if the position lies outside.
   */
  Shape relativeShape() throws IOException {
    List<Position> corners = corners();
    if (corners.isEmpty()) {
      return new Shape(Position.ORIGIN, corners);
    }
    boolean inside =
        corners.stream().mapToDouble(Position::x).min().orElse(0) < 0
            && corners.stream().mapToDouble(Position::x).max().orElse(0) > 0
            && corners.stream().mapToDouble(Position::y).min().orElse(0) < 0
            && corners.stream().mapToDouble(Position::y).max().orElse(0) > 0;
    return new Shape(inside ? Position.ORIGIN : Drawing.boundingBoxCentre(corners), corners);
  }

  /** Returns the outline relative to the floor's origin. */
  Shape absoluteShape() throws IOException {
    List<Position> corners = corners().stream().map(corner -> corner.plus(position())).toList();
    return new Shape(corners.isEmpty() ? position() : Drawing.boundingBoxCentre(corners), corners);
  }

  private List<Position> corners() throws IOException {
    List<Position> corners = outline;
    if (corners.size() < 3) {
      corners = List.of();
      if (width > 0 && height > 0) {
        cursor.countCorners(round ? ROUND_CORNERS : 4);
        corners = outlineOfSize(round, width, height);
      }
    }
    return isRotated() ? corners.stream().map(this::rotate).toList() : corners;
  }

  /** The outline of a thing with a width and a height. */
  static List<Position> outlineOfSize(boolean round, double width, double height) {
    double right = width / 2;
    double lower = height / 2;
    if (!round) {
      return Shape.rectangleAround(Position.ORIGIN, new Position(right, lower)).corners();
    }
    List<Position> corners = new ArrayList<>(ROUND_CORNERS);
    for (int corner = 0; corner < ROUND_CORNERS; corner++) {
      double angle = 2 * Math.PI * corner / ROUND_CORNERS;
      corners.add(new Position(right * Math.cos(angle), lower * Math.sin(angle)));
    }
    return corners;
  }
}
