/** Ticket types, their prices and price tiers. */
@NullMarked
package io.seatkeeper.server.sales.prices;

import org.jspecify.annotations.NullMarked;
