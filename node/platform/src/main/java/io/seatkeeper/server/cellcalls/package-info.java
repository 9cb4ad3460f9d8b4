/** The view of all cells: calls to them, and their merged responses (ADR 0070). */
@NullMarked
package io.seatkeeper.server.cellcalls;

import org.jspecify.annotations.NullMarked;
