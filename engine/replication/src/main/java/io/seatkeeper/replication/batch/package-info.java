/** The way of a command into the log: it waits, travels with others, or goes to the leader. */
@NullMarked
package io.seatkeeper.replication.batch;

import org.jspecify.annotations.NullMarked;
