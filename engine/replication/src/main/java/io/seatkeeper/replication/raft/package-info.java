/** The Raft library integration: startup, messages between members, and voting. */
@NullMarked
package io.seatkeeper.replication.raft;

import org.jspecify.annotations.NullMarked;
