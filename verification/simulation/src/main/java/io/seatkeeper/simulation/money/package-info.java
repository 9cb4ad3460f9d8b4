/** The reference model's rules for the balance of an order. */
@NullMarked
package io.seatkeeper.simulation.money;

import org.jspecify.annotations.NullMarked;
