/** Cells: their registry, and calls between them (ADR 0070). */
@NullMarked
package io.seatkeeper.replication.cell;

import org.jspecify.annotations.NullMarked;
