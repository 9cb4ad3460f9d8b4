/** Immutable records of the chunked uploads of charts and placement groups. */
@NullMarked
package io.seatkeeper.core.upload;

import org.jspecify.annotations.NullMarked;
