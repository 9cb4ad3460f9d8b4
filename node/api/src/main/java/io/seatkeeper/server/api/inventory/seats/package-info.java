/** Endpoints that hold, book, release, block and read seats and standing places. */
@NullMarked
package io.seatkeeper.server.api.inventory.seats;

import org.jspecify.annotations.NullMarked;
