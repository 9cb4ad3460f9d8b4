/** Copies the global data and erasures to all cells, and gives new events a home (ADR 0070). */
@NullMarked
package io.seatkeeper.server.cells;

import org.jspecify.annotations.NullMarked;
