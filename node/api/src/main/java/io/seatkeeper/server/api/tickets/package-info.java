/** Tickets, and the doors that scan them. */
@NullMarked
package io.seatkeeper.server.api.tickets;

import org.jspecify.annotations.NullMarked;
