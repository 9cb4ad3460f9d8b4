/** What stands in the log: an entry's bytes, its times, and the node's own commands. */
@NullMarked
package io.seatkeeper.replication.entry;

import org.jspecify.annotations.NullMarked;
