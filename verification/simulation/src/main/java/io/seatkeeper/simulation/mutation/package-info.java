/** Engines that are broken on purpose, to show that the checks can fail. */
@NullMarked
package io.seatkeeper.simulation.mutation;

import org.jspecify.annotations.NullMarked;
