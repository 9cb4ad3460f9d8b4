/** Chargebacks, and their effect on orders. */
@NullMarked
package io.seatkeeper.server.payment.disputes;

import org.jspecify.annotations.NullMarked;
