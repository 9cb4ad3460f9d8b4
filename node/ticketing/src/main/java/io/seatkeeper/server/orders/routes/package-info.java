/** The routes and operations that open, change, exchange and cancel orders. */
@NullMarked
package io.seatkeeper.server.orders.routes;

import org.jspecify.annotations.NullMarked;
