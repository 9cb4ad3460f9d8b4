/** How callers of Seats.io's API show their key, and how they expect to be refused. */
@NullMarked
package io.seatkeeper.server.seatsio;

import org.jspecify.annotations.NullMarked;
