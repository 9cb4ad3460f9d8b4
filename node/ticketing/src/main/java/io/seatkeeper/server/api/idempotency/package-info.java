/** Replays responses to retried requests. */
@NullMarked
package io.seatkeeper.server.api.idempotency;

import org.jspecify.annotations.NullMarked;
