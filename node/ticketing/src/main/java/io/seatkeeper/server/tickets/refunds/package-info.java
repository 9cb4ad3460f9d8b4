/** Chooses which of equal tickets staff take back when they name none. */
@NullMarked
package io.seatkeeper.server.tickets.refunds;

import org.jspecify.annotations.NullMarked;
