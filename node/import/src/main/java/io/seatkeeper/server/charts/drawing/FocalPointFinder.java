package io.seatkeeper.server.charts.drawing;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.server.charts.drawing.Drawing.Position;
import org.jspecify.annotations.Nullable;

/**
 * Recovers the focal point from which objects were measured. A venue stores only each object's
 * distance, in whole tenths.
 */
final class FocalPointFinder {
  /** Candidate precisions, in drawing units; the first that matches all distances is used. */
  private static final double[] STEPS = {1, 0.5, 0.1, 0.05, 0.01, 0.001};

  private static final int ROUNDS = 8;

  private final Venue venue;
  private final int[] objects;
  private final double middleX;
  private final double middleY;

  private FocalPointFinder(Venue venue, int[] objects) {
    this.venue = venue;
    this.objects = objects;
    double x = 0;
    double y = 0;
    for (int object : objects) {
      x += venue.object(object).x();
      y += venue.object(object).y();
    }
    this.middleX = x / objects.length;
    this.middleY = y / objects.length;
  }

  /** The point, in drawing units; null when no single one explains the distances. */
  static @Nullable Position findFor(Venue venue, int[] objects) {
    return objects.length == 0 ? null : new FocalPointFinder(venue, objects).find();
  }

  private @Nullable Position find() {
    Position point = initialEstimate();
    for (int round = 0; round < ROUNDS; round++) {
      point = refineEstimate(point);
    }
    for (double step : STEPS) {
      Position roundedPoint =
          new Position(
              Math.round(point.x() / 10 / step) * step, Math.round(point.y() / 10 / step) * step);
      if (matchesDistances(roundedPoint, 0)) {
        return roundedPoint;
      }
    }
    Position exactPoint = new Position(point.x() / 10, point.y() / 10);
    return matchesDistances(exactPoint, 1) ? exactPoint : null;
  }

  /** Whether the objects stand so far from a point as the venue says. */
  private boolean matchesDistances(Position focus, int tolerance) {
    for (int index : objects) {
      VenueObject object = venue.object(index);
      long distance =
          Math.round(Math.hypot(object.x() - focus.x() * 10, object.y() - focus.y() * 10));
      if (Math.abs(distance - object.distance()) > tolerance) {
        return false;
      }
    }
    return true;
  }

  /** The squares of distances differ from each other linearly in the point's coordinates. */
  private Position initialEstimate() {
    double xx = 0;
    double xy = 0;
    double yy = 0;
    double xb = 0;
    double yb = 0;
    double sum = 0;
    for (int index : objects) {
      VenueObject object = venue.object(index);
      double x = object.x() - middleX;
      double y = object.y() - middleY;
      double term = x * x + y * y - (double) object.distance() * object.distance();
      xx += x * x;
      xy += x * y;
      yy += y * y;
      xb += x * term;
      yb += y * term;
      sum += term;
    }
    double determinant = xx * yy - xy * xy;
    if (determinant > 1e-9 * (xx + yy) * (xx + yy)) {
      double x = (xb * yy - yb * xy) / determinant / 2;
      double y = (yb * xx - xb * xy) / determinant / 2;
      return new Position(middleX + x, middleY + y);
    }
    return estimateForCollinear(xx, xy, yy, xb, yb, -sum / objects.length);
  }

  /** Two points explain objects in a line, one on each side of it: the upper one is taken. */
  private Position estimateForCollinear(
      double xx, double xy, double yy, double xb, double yb, double distanceSquared) {
    double length = Math.hypot(xx > yy ? xx : xy, xx > yy ? xy : yy);
    double alongX = length > 0 ? (xx > yy ? xx : xy) / length : 1;
    double alongY = length > 0 ? (xx > yy ? xy : yy) / length : 0;
    double along = xx + yy > 0 ? (xb * alongX + yb * alongY) / (xx + yy) / 2 : 0;
    double beside = Math.sqrt(Math.max(0, distanceSquared - along * along));
    double side = alongX >= 0 ? 1 : -1;
    return new Position(
        middleX + along * alongX + side * beside * alongY,
        middleY + along * alongY - side * beside * alongX);
  }

  /** One step of least squares on the distances themselves. */
  private Position refineEstimate(Position focus) {
    double xx = 0;
    double xy = 0;
    double yy = 0;
    double xr = 0;
    double yr = 0;
    for (int index : objects) {
      VenueObject object = venue.object(index);
      double x = focus.x() - object.x();
      double y = focus.y() - object.y();
      double distance = Math.hypot(x, y);
      if (distance > 0) {
        double rest = object.distance() - distance;
        x /= distance;
        y /= distance;
        xx += x * x;
        xy += x * y;
        yy += y * y;
        xr += x * rest;
        yr += y * rest;
      }
    }
    double determinant = xx * yy - xy * xy;
    return determinant > 1e-9 * (xx + yy) * (xx + yy)
        ? new Position(
            focus.x() + (xr * yy - yr * xy) / determinant,
            focus.y() + (yr * xx - xr * xy) / determinant)
        : focus;
  }
}
