/** Withdraws an order's link and tickets, and issues new ones. */
@NullMarked
package io.seatkeeper.server.tickets.reissue;

import org.jspecify.annotations.NullMarked;
