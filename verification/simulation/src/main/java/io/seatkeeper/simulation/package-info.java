/** Deterministic, seeded simulation testing of the engine. */
@NullMarked
package io.seatkeeper.simulation;

import org.jspecify.annotations.NullMarked;
