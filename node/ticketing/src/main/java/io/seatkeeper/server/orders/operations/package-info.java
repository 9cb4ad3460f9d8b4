/** The routes and operations that open, change, exchange and cancel orders. */
@NullMarked
package io.seatkeeper.server.orders.operations;

import org.jspecify.annotations.NullMarked;
