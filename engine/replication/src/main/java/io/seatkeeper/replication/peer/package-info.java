/** The connections between nodes, and the calls that they carry. */
@NullMarked
package io.seatkeeper.replication.peer;

import org.jspecify.annotations.NullMarked;
