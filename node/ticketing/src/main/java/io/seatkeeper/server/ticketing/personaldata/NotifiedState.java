package io.seatkeeper.server.ticketing.personaldata;

import io.avaje.jsonb.Json;

/**
 * The state of an order that its buyer was last notified of. Any later change still needs a
 * notification.
 *
 * @param places stands for the places that the order had
 * @param moneyBack what went back, or was to, in minor units
 */
@Json
public record NotifiedState(int places, long moneyBack) {}
