/**
 * The part of Seats.io's server API that most shops call, for their clients: docs/FROM_SEATSIO.md.
 */
@NullMarked
package io.seatkeeper.server.api.seatsio;

import org.jspecify.annotations.NullMarked;
