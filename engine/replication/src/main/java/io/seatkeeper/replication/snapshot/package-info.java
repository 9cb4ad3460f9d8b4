/** Snapshots of a shard: written to a temporary file, and verified when read. */
@NullMarked
package io.seatkeeper.replication.snapshot;

import org.jspecify.annotations.NullMarked;
