/** Seating charts, their drawings, and the chart versions that events use. */
@NullMarked
package io.seatkeeper.server.api.inventory.charts;

import org.jspecify.annotations.NullMarked;
