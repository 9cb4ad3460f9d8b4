/** Organisers' custom texts for the buyers' pages. */
@NullMarked
package io.seatkeeper.server.api.texts;

import org.jspecify.annotations.NullMarked;
