/** Order payments: authorised, captured or voided, refunded, and never left unfinished. */
@NullMarked
package io.seatkeeper.server.payment;

import org.jspecify.annotations.NullMarked;
