/** Black-box checks of the invariants that must hold after every command. */
@NullMarked
package io.seatkeeper.simulation.check;

import org.jspecify.annotations.NullMarked;
