/** Waiting rooms: joining, the draw's seed, admission, and the queue's public status. */
@NullMarked
package io.seatkeeper.server.ticketing.waitingroom;

import org.jspecify.annotations.NullMarked;
