/** The reference model's rules for an order's payments, refunds and balance. */
@NullMarked
package io.seatkeeper.simulation.money;

import org.jspecify.annotations.NullMarked;
