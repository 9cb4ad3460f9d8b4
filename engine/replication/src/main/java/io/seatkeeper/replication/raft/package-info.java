/** The Raft library: how it is started, what its members say to each other, and how they vote. */
@NullMarked
package io.seatkeeper.replication.raft;

import org.jspecify.annotations.NullMarked;
