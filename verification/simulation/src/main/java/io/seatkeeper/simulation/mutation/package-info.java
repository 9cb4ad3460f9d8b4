/** Deliberately broken engines (mutants) that show that the checks can fail. */
@NullMarked
package io.seatkeeper.simulation.mutation;

import org.jspecify.annotations.NullMarked;
