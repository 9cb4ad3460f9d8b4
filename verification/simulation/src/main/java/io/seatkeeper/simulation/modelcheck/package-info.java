/**
 * Runs seeded workloads through the engine and its reference model side by side, and shrinks
 * failing cases.
 */
@NullMarked
package io.seatkeeper.simulation.modelcheck;

import org.jspecify.annotations.NullMarked;
