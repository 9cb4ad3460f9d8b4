/** Prices orders from a view of the state, for the engine and for quotes. */
@NullMarked
package io.seatkeeper.core.pricing;

import org.jspecify.annotations.NullMarked;
