package io.seatkeeper.server.personaldata.store;

import io.avaje.jsonb.Json;
import org.jspecify.annotations.Nullable;

/**
 * The person that a personal data record is about. Each record is a JSON object with the person's
 * address under this name, so that all their records can be found for export or erasure.
 *
 * @param event the key of the event through which an order was bought; null if the record is not
 *     about an order
 * @param order its reference; null for none
 */
@Json
public record DataSubject(@Nullable String mail, @Nullable String event, @Nullable String order) {}
