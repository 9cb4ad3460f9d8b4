/** Organisers' custom texts for the buyers' pages. */
@NullMarked
package io.seatkeeper.server.translations.custom;

import org.jspecify.annotations.NullMarked;
