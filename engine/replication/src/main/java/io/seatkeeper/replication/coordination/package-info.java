/** Spreads a cluster's work over its nodes: votes, leaderships and background work. */
@NullMarked
package io.seatkeeper.replication.coordination;

import org.jspecify.annotations.NullMarked;
