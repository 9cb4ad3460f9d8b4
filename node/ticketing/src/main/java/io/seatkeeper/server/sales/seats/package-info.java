/** Holds, bookings, releases and blocks of seats and standing places, and the live seat map. */
@NullMarked
package io.seatkeeper.server.sales.seats;

import org.jspecify.annotations.NullMarked;
