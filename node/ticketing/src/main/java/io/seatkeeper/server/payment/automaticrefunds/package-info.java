/** The refunds that need no decision by staff: of resold tickets and cancelled events. */
@NullMarked
package io.seatkeeper.server.payment.automaticrefunds;

import org.jspecify.annotations.NullMarked;
