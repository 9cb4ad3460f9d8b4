/** Moves placement groups from shard to shard while they sell. */
@NullMarked
package io.seatkeeper.server.rebalance;

import org.jspecify.annotations.NullMarked;
