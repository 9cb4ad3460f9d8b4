/**
 * What the checkout asks of buyers and records: terms, questions, consent, and the limit by
 * address.
 */
@NullMarked
package io.seatkeeper.server.orders.checkout;

import org.jspecify.annotations.NullMarked;
