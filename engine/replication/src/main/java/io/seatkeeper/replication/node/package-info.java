/** The node's lifecycle: startup, operation, and the reason for its last shutdown. */
@NullMarked
package io.seatkeeper.replication.node;

import org.jspecify.annotations.NullMarked;
