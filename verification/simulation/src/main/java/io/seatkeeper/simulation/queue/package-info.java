/** The waiting rooms and waiting lists of the reference model, as plain data. */
@NullMarked
package io.seatkeeper.simulation.queue;

import org.jspecify.annotations.NullMarked;
