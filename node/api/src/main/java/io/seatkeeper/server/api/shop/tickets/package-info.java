/** Tickets and check-in. */
@NullMarked
package io.seatkeeper.server.api.shop.tickets;

import org.jspecify.annotations.NullMarked;
