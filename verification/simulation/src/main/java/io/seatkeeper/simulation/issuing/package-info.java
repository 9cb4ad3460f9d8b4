/** The reference model's rules for the tickets and receipts that an order stores. */
@NullMarked
package io.seatkeeper.simulation.issuing;

import org.jspecify.annotations.NullMarked;
