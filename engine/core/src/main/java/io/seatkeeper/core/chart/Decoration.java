package io.seatkeeper.core.chart;

import java.util.List;

/**
 * A map element that is not for sale, such as the stage. Lengths are in tenths of a drawing unit.
 *
 * @param text may be empty
 * @param x the left edge
 * @param y the upper edge
 * @param color a CSS colour; empty for the page's default
 * @param corners an implicitly closed polygon within that rectangle; empty for the rectangle
 */
public record Decoration(
    String text, int x, int y, int width, int height, String color, List<Outline.Point> corners) {
  public Decoration {
    corners = List.copyOf(corners);
    if (!corners.isEmpty() && (corners.size() < 3 || corners.size() > Outline.MAX_POINTS)) {
      throw new IllegalArgumentException(
          "a decoration has 3 to "
              + Outline.MAX_POINTS
              + " corners or none, not "
              + corners.size());
    }
  }

  /** A rectangle, or a point. */
  public Decoration(String text, int x, int y, int width, int height, String color) {
    this(text, x, y, width, height, color, List.of());
  }
}
