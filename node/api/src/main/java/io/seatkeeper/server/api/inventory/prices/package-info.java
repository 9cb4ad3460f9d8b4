/** Endpoints for ticket prices and promo codes. */
@NullMarked
package io.seatkeeper.server.api.inventory.prices;

import org.jspecify.annotations.NullMarked;
