/** The eviction policy of the idempotency cache. */
@NullMarked
package io.seatkeeper.core.idempotency;

import org.jspecify.annotations.NullMarked;
