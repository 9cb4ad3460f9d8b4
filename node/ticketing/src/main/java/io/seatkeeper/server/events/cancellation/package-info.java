/** Cancels an event, and then cancels and refunds its orders. */
@NullMarked
package io.seatkeeper.server.events.cancellation;

import org.jspecify.annotations.NullMarked;
