/** Lists captured payments that no order can record, because theirs was purged or is unknown. */
@NullMarked
package io.seatkeeper.server.payment.unmatched;

import org.jspecify.annotations.NullMarked;
