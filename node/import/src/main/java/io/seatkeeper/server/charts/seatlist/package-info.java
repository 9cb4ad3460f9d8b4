/** Builds a drawing from a list of seats, and lays its rows out. */
@NullMarked
package io.seatkeeper.server.charts.seatlist;

import org.jspecify.annotations.NullMarked;
