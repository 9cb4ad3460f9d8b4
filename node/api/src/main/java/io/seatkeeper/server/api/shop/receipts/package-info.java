/** Receipts, taxes and the seller's details. */
@NullMarked
package io.seatkeeper.server.api.shop.receipts;

import org.jspecify.annotations.NullMarked;
