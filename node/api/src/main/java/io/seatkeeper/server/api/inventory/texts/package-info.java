/** Organisers' custom texts for the buyers' pages. */
@NullMarked
package io.seatkeeper.server.api.inventory.texts;

import org.jspecify.annotations.NullMarked;
