/** The rules by which an order issues, exchanges and cancels its tickets, as pure functions. */
@NullMarked
package io.seatkeeper.core.issuing;

import org.jspecify.annotations.NullMarked;
