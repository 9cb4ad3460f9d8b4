/**
 * The subset of the Seats.io server API that most shops use, so their existing clients work. See
 * docs/developers/migrating-from-seatsio.md.
 */
@NullMarked
package io.seatkeeper.server.sales.seatsio;

import org.jspecify.annotations.NullMarked;
