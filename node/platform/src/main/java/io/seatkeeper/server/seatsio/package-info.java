/** Authentication and error formats for clients of Seats.io's API. */
@NullMarked
package io.seatkeeper.server.seatsio;

import org.jspecify.annotations.NullMarked;
