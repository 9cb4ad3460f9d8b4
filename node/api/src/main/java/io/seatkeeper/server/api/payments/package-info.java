/** Payments (by card, at a till or later) and refunds. */
@NullMarked
package io.seatkeeper.server.api.payments;

import org.jspecify.annotations.NullMarked;
