/** The node's time source and its scheduler: the only code that reads the system's clocks. */
@NullMarked
package io.seatkeeper.replication.time;

import org.jspecify.annotations.NullMarked;
