/** Baskets: orders for several events, in any shards and cells, that are bought together. */
@NullMarked
package io.seatkeeper.server.api.shop.baskets;

import org.jspecify.annotations.NullMarked;
