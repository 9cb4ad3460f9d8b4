/** The view that replication needs of any state machine. */
@NullMarked
package io.seatkeeper.core.log;

import org.jspecify.annotations.NullMarked;
