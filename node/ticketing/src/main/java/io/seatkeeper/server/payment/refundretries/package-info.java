/** Records the refunds that staff asked for and the provider left unconfirmed, for a retry. */
@NullMarked
package io.seatkeeper.server.payment.refundretries;

import org.jspecify.annotations.NullMarked;
