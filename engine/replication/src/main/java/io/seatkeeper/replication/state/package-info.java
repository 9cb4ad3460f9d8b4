/** A shard's state as produced by the log, and its snapshots. */
@NullMarked
package io.seatkeeper.replication.state;

import org.jspecify.annotations.NullMarked;
