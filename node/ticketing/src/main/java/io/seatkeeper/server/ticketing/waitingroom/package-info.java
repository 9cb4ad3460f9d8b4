/** Waiting rooms: who joins, the draw's seed, the door, and what everybody may know of the line. */
@NullMarked
package io.seatkeeper.server.ticketing.waitingroom;

import org.jspecify.annotations.NullMarked;
