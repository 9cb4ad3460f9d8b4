/**
 * The content of the log: an entry's encoding, its timestamps, and the node's internal commands.
 */
@NullMarked
package io.seatkeeper.replication.entry;

import org.jspecify.annotations.NullMarked;
