/** A shard's state as the log makes it, and its snapshots. */
@NullMarked
package io.seatkeeper.replication.state;

import org.jspecify.annotations.NullMarked;
