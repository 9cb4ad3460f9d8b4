/** Baskets: orders for several events, in any shards and cells, that are bought together. */
@NullMarked
package io.seatkeeper.server.orders.baskets;

import org.jspecify.annotations.NullMarked;
