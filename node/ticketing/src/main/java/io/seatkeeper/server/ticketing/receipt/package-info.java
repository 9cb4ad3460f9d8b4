/** Taxes, and numbered receipts with their corrections: their sums, their words, their paper. */
@NullMarked
package io.seatkeeper.server.ticketing.receipt;

import org.jspecify.annotations.NullMarked;
