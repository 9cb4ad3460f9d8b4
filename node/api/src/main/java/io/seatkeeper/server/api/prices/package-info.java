/** Endpoints for ticket prices and promo codes. */
@NullMarked
package io.seatkeeper.server.api.prices;

import org.jspecify.annotations.NullMarked;
