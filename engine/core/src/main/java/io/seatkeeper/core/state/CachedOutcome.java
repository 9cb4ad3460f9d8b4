package io.seatkeeper.core.state;

import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.outcome.Outcome;

/**
 * The cached outcome of a request with an idempotency key.
 *
 * @param logMillis when; in exports, how long before the group's stop
 * @param group the placement group it is about; empty for none
 * @param light whether it may be forgotten early, because the state itself refuses or absorbs the
 *     request should it come again
 */
public record CachedOutcome(
    RequestKey key, long logMillis, String group, boolean light, Outcome outcome) {}
