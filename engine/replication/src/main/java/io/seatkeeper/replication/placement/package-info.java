/** Decides where voters and leaders belong (ADR 0064). Reads no clock and does no I/O. */
@NullMarked
package io.seatkeeper.replication.placement;

import org.jspecify.annotations.NullMarked;
