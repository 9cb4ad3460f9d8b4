package io.seatkeeper.server.ticketing.personaldata;

import io.avaje.jsonb.Json;

/**
 * A mail that waits to be sent. It names an order only: address and text are read when it goes, so
 * that it has the newest ones, and nothing is left of a person who was forgotten.
 *
 * @param event the key of the event through which the order was bought
 * @param kind as {@link BuyerMail} has it
 * @param number the same
 * @param since when it began to wait, in wall time
 */
@Json
public record QueuedEmail(String event, String order, String kind, long number, long since) {}
