/** A seating chart's drawing, and the positions of the objects that it becomes. */
@NullMarked
package io.seatkeeper.server.charts.drawing;

import org.jspecify.annotations.NullMarked;
