/**
 * The part of Seats.io's server API that most shops call, for their clients:
 * docs/developers/migrating-from-seatsio.md.
 */
@NullMarked
package io.seatkeeper.server.api.seatsio;

import org.jspecify.annotations.NullMarked;
