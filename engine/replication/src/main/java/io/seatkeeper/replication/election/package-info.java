/** Elections that begin as soon as a leader's process is known to be gone. */
@NullMarked
package io.seatkeeper.replication.election;

import org.jspecify.annotations.NullMarked;
