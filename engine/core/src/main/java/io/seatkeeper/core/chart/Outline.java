package io.seatkeeper.core.chart;

import java.util.List;

/**
 * The boundary of an object that is more than a point on the map, such as an area or a table: an
 * implicitly closed polygon of 3 to {@value #MAX_POINTS} vertices.
 *
 * @param object the index of the object
 * @param points the corners in order
 */
public record Outline(int object, List<Point> points) {
  public static final int MAX_POINTS = 128;

  public Outline {
    points = List.copyOf(points);
    if (points.size() < 3 || points.size() > MAX_POINTS) {
      throw new IllegalArgumentException(
          "an outline has 3 to " + MAX_POINTS + " corners, not " + points.size());
    }
  }

  /**
   * A corner.
   *
   * @param x across, in tenths of a drawing unit
   * @param y down, in tenths of a drawing unit
   */
  public record Point(int x, int y) {}
}
