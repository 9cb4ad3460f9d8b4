/** The home of the generated registry of this module's JSON codecs. */
@NullMarked
package io.seatkeeper.jsonb;

import org.jspecify.annotations.NullMarked;
