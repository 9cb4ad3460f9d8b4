package io.seatkeeper.server.charts.drawing;

import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.Outline;
import java.util.List;

/**
 * A validated object with its final position on its floor. Only its distance to the focal point is
 * still unknown.
 *
 * @param x across, in tenths of a drawing unit
 * @param y down, in tenths of a drawing unit
 * @param displayed what people read instead of the label, empty for the same
 * @param companion whether the drawing says that the seat is a companion's
 * @param restrictedView whether the drawing says that something stands in the way of the eye
 * @param corners the outline, empty for none
 */
record PositionedDrawingObject(
    String label,
    String displayed,
    ObjectKind kind,
    int category,
    int x,
    int y,
    boolean accessible,
    boolean companion,
    boolean restrictedView,
    int capacity,
    List<Outline.Point> corners) {}
