/** Receipts, taxes and who sells. */
@NullMarked
package io.seatkeeper.server.api.receipts;

import org.jspecify.annotations.NullMarked;
