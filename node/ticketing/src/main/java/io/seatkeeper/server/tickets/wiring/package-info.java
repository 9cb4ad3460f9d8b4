/** Wires tickets and check-in, and lists an order's tickets with their holders and scans. */
@NullMarked
package io.seatkeeper.server.tickets.wiring;

import org.jspecify.annotations.NullMarked;
