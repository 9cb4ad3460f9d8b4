/** Payments (by card, at a till or later) and refunds. */
@NullMarked
package io.seatkeeper.server.api.shop.payments;

import org.jspecify.annotations.NullMarked;
