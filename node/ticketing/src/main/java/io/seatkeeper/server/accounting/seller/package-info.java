/** The seller's legal details, which receipts, emails and pages show. */
@NullMarked
package io.seatkeeper.server.accounting.seller;

import org.jspecify.annotations.NullMarked;
