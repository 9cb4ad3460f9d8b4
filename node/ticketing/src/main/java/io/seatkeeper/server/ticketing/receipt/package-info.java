/** Taxes, and numbered receipts with their corrections: amounts, wording and PDFs. */
@NullMarked
package io.seatkeeper.server.ticketing.receipt;

import org.jspecify.annotations.NullMarked;
