/** The node's data directory: its identity, its lock, and its durability guarantees. */
@NullMarked
package io.seatkeeper.replication.storage;

import org.jspecify.annotations.NullMarked;
