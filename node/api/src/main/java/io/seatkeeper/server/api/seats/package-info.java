/** Places: held, booked, released, blocked, and read. */
@NullMarked
package io.seatkeeper.server.api.seats;

import org.jspecify.annotations.NullMarked;
