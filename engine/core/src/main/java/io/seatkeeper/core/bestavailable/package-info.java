/** The search for the best available places. */
@NullMarked
package io.seatkeeper.core.bestavailable;

import org.jspecify.annotations.NullMarked;
