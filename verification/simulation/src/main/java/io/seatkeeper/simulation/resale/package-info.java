/** The reference model's rules for the prices and tiers of returned and exchanged tickets. */
@NullMarked
package io.seatkeeper.simulation.resale;

import org.jspecify.annotations.NullMarked;
