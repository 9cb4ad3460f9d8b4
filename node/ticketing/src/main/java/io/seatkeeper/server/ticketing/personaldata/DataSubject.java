package io.seatkeeper.server.ticketing.personaldata;

import io.avaje.jsonb.Json;
import org.jspecify.annotations.Nullable;

/**
 * The person that a record of personal data is about. Each record is a JSON object that has the
 * person's address under this name, so that all of them are found when it is to be handed out or
 * forgotten.
 *
 * @param event the key of the event through which an order was bought; null for what is about none
 * @param order its reference; null for none
 */
@Json
public record DataSubject(@Nullable String mail, @Nullable String event, @Nullable String order) {}
