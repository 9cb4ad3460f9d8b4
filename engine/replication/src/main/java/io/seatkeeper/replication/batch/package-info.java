/** A command's path into the log: queueing, batching, and forwarding to the leader. */
@NullMarked
package io.seatkeeper.replication.batch;

import org.jspecify.annotations.NullMarked;
