package io.seatkeeper.server.charts.jsonformats;

import io.seatkeeper.server.charts.drawing.Drawing;
import io.seatkeeper.server.charts.drawing.Drawing.Position;
import io.seatkeeper.server.charts.drawing.Drawing.Shape;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the fields that give one element's position and extent: a polygon, an ellipse, a
 * rectangle or just a point.
 */
final class ShapeReader {
  private static final int MAX_POINTS = 10_000;

  private final DrawingCursor cursor;
  private Position center = Position.UNKNOWN;
  private Position corner = Position.UNKNOWN;
  private double x = Double.NaN;
  private double y = Double.NaN;
  private double width;
  private double height;
  private double radiusX;
  private double radiusY;
  private double degrees;
  private boolean turnsAboutCorner;
  private boolean cornerIsCenter;
  private final List<Position> points = new ArrayList<>();

  ShapeReader(DrawingCursor cursor) {
    this.cursor = cursor;
  }

  /** Reads a field that Seats.io uses for shapes; others are left. */
  void seatsioField(String name) throws IOException {
    switch (name) {
      case "center" -> center = cursor.position();
      case "topLeft" -> corner = cursor.position();
      case "x" -> x = cursor.number();
      case "y" -> y = cursor.number();
      case "radius1" -> radiusX = cursor.number();
      case "radius2" -> radiusY = cursor.number();
      case "points" -> points();
      case "rotationAngle" -> degrees = cursor.number();
      default -> sizeField(name);
    }
  }

  /**
   * Reads a field that pretix uses for shapes, which turn about their position; others are left.
   */
  void pretixField(String name) throws IOException {
    turnsAboutCorner = true;
    switch (name) {
      case "position" -> corner = cursor.position();
      case "rotation" -> degrees = cursor.number();
      case "rectangle" -> cursor.readObject(this::sizeField);
      case "circle", "ellipse" -> {
        cornerIsCenter = true;
        cursor.readObject(this::sizeField);
      }
      case "polygon" ->
          cursor.readObject(field -> {
            if (field.equals("points")) {
              points();
            }
          });
      default -> sizeField(name);
    }
  }

  private void sizeField(String name) throws IOException {
    switch (name) {
      case "width" -> width = cursor.number();
      case "height" -> height = cursor.number();
      case "radius" -> {
        Position radii = cursor.isObject() ? cursor.position() : null;
        double radius = radii == null ? cursor.number() : Double.NaN;
        radiusX = radii == null ? radius : radii.x();
        radiusY = radii == null ? radius : radii.y();
      }
      default -> {}
    }
  }

  private void points() throws IOException {
    cursor.readArray(() -> {
      Position point = cursor.position();
      if (points.size() < MAX_POINTS) {
        points.add(point);
      }
    });
  }

  Shape shape() throws IOException {
    if (points.size() >= 3) {
      List<Position> corners =
          turnsAboutCorner
              ? points.stream().map(point -> rotateAround(corner, point.x(), point.y())).toList()
              : points;
      return new Shape(Drawing.boundingBoxCentre(corners), corners);
    }
    Position middle = knownCenter();
    if (radiusX > 0 && radiusY > 0) {
      return shapeAround(middle, GeometryFields.outlineOfSize(true, 2 * radiusX, 2 * radiusY));
    }
    if (width > 0 && height > 0) {
      return shapeAround(middle, GeometryFields.outlineOfSize(false, width, height));
    }
    return new Shape(middle, List.of());
  }

  private Position knownCenter() {
    if (!Double.isNaN(center.x())) {
      return center;
    }
    Position upperLeft = Double.isNaN(corner.x()) ? new Position(x, y) : corner;
    boolean reaches = width > 0 && height > 0 && !cornerIsCenter;
    if (!reaches || Double.isNaN(corner.x())) {
      return upperLeft;
    }
    return turnsAboutCorner
        ? rotateAround(corner, width / 2, height / 2)
        : corner.plus(new Position(width / 2, height / 2));
  }

  private Shape shapeAround(Position middle, List<Position> outline) throws IOException {
    cursor.countCorners(outline.size());
    return new Shape(
        middle, outline.stream().map(point -> rotateAround(middle, point.x(), point.y())).toList());
  }

  private Position rotateAround(Position middle, double dx, double dy) {
    double angle = Math.toRadians(Double.isFinite(degrees) ? degrees : 0);
    return new Position(
        middle.x() + dx * Math.cos(angle) - dy * Math.sin(angle),
        middle.y() + dx * Math.sin(angle) + dy * Math.cos(angle));
  }
}
