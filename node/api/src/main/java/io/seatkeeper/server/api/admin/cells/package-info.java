/** Copies the global data to all cells, and gives new events a home (ADR 0070). */
@NullMarked
package io.seatkeeper.server.api.admin.cells;

import org.jspecify.annotations.NullMarked;
