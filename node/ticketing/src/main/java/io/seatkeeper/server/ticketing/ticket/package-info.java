/** Tickets: the code that a door checks without a network, and what a ticket says to people. */
@NullMarked
package io.seatkeeper.server.ticketing.ticket;

import org.jspecify.annotations.NullMarked;
