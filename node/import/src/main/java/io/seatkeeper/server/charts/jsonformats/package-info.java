/** Reads and writes drawings as JSON: Seatkeeper's own format, Seats.io's and pretix's. */
@NullMarked
package io.seatkeeper.server.charts.jsonformats;

import org.jspecify.annotations.NullMarked;
