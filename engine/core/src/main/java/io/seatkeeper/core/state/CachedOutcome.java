package io.seatkeeper.core.state;

import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.outcome.Outcome;

/**
 * The cached outcome of a request with an idempotency key.
 *
 * @param logMillis the time of the request; in exports, its age when the group was frozen
 * @param group the placement group it is about; empty for none
 * @param evictable whether it may be evicted early, because the state itself rejects or absorbs a
 *     retry
 */
public record CachedOutcome(
    RequestKey key, long logMillis, String group, boolean evictable, Outcome outcome) {}
