package io.seatkeeper.server.charts.jsonformats;

import io.seatkeeper.server.charts.drawing.Drawing.Part;
import io.seatkeeper.server.charts.drawing.Drawing.Position;
import io.seatkeeper.server.charts.drawing.Drawing.Row;
import io.seatkeeper.server.charts.drawing.Drawing.Scenery;
import io.seatkeeper.server.charts.drawing.Drawing.Seat;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The objects and the focal point of one floor in Seatkeeper's own drawing format. */
final class FloorContent {
  /** In a deep hall the middle is too far away: eight metres. */
  private static final double BEST_DISTANCE = 800;

  private final List<Part> parts = new ArrayList<>();
  private final List<Scenery> scenery = new ArrayList<>();
  private List<Position> stage = List.of();
  private double left = Double.POSITIVE_INFINITY;
  private double upper = Double.POSITIVE_INFINITY;
  private double right = Double.NEGATIVE_INFINITY;
  private double lower = Double.NEGATIVE_INFINITY;

  List<Part> parts() {
    return parts;
  }

  List<Scenery> scenery() {
    return scenery;
  }

  void add(Part part) {
    parts.add(part);
    extendBounds(part.offset());
    for (Row row : part.rows()) {
      for (Seat seat : row.seats()) {
        extendBounds(part.offset().plus(seat.at()));
      }
    }
  }

  void add(Scenery shape) {
    scenery.add(shape);
  }

  /** Adds the stage; the first one is what people look to. */
  void addStage(Scenery shape) {
    scenery.add(shape);
    if (stage.isEmpty()) {
      stage = shape.shape().corners();
    }
  }

  private void extendBounds(Position at) {
    left = Math.min(left, at.x());
    right = Math.max(right, at.x());
    upper = Math.min(upper, at.y());
    lower = Math.max(lower, at.y());
  }

  /**
   * Returns a point in front of the stage's centre, behind the first row, from which the audience
   * looks up. Null without a stage.
   */
  @Nullable Position defaultFocalPoint() {
    Position audience = new Position((left + right) / 2, (upper + lower) / 2);
    Position front = stageFront(audience);
    if (front == null) {
      return null;
    }
    double x = audience.x() - front.x();
    double y = audience.y() - front.y();
    double part = Math.min(1, BEST_DISTANCE / Math.hypot(x, y));
    return new Position(Math.round(front.x() + x * part), Math.round(front.y() + y * part));
  }

  /** The middle of the stage's edge that is nearest to the audience. */
  private @Nullable Position stageFront(Position audience) {
    Position front = null;
    double minDistance = Double.POSITIVE_INFINITY;
    for (int corner = 0; corner < stage.size(); corner++) {
      Position point = stage.get(corner);
      Position next = stage.get((corner + 1) % stage.size());
      Position middle = new Position((point.x() + next.x()) / 2, (point.y() + next.y()) / 2);
      double distance = Math.hypot(middle.x() - audience.x(), middle.y() - audience.y());
      if (distance < minDistance && middle.isDrawable()) {
        minDistance = distance;
        front = middle;
      }
    }
    return front;
  }
}
