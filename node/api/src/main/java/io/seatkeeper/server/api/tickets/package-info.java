/** Tickets and check-in. */
@NullMarked
package io.seatkeeper.server.api.tickets;

import org.jspecify.annotations.NullMarked;
