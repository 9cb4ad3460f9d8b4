/** Receipts and invoices: their numbers, amounts and PDFs. */
@NullMarked
package io.seatkeeper.server.accounting.receipts;

import org.jspecify.annotations.NullMarked;
