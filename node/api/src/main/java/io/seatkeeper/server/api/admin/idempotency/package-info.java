/** Replays responses to retried requests. */
@NullMarked
package io.seatkeeper.server.api.admin.idempotency;

import org.jspecify.annotations.NullMarked;
