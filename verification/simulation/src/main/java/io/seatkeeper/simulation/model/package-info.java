/**
 * The reference model that the engine must agree with: a slow shard implementation that can be read
 * in ten minutes.
 */
@NullMarked
package io.seatkeeper.simulation.model;

import org.jspecify.annotations.NullMarked;
