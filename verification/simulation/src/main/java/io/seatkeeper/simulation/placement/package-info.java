/** Model rules for the placement of groups on shards. */
@NullMarked
package io.seatkeeper.simulation.placement;

import org.jspecify.annotations.NullMarked;
