/** How orders are paid: by card, at the till or later; and how money goes back. */
@NullMarked
package io.seatkeeper.server.api.payments;

import org.jspecify.annotations.NullMarked;
