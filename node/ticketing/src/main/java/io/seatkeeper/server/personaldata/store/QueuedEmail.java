package io.seatkeeper.server.personaldata.store;

import io.avaje.jsonb.Json;

/**
 * An email waiting to be sent. It only refers to an order: the address and text are read at sending
 * time, so they are current and nothing remains of a person whose data was erased.
 *
 * @param event the key of the event through which the order was bought
 * @param order its reference; for an email to somebody else than a buyer, the id of their record
 * @param kind as in {@link BuyerMail}
 * @param number as in {@link BuyerMail}
 * @param since the wall time at which it was queued
 * @param byStaff whether a secret key asked for it, which exempts it from the limits
 */
@Json
public record QueuedEmail(
    String event, String order, String kind, long number, long since, boolean byStaff) {
  /** Begins the kind of every email to somebody other than a buyer. */
  public static final String TO_CONTACT = "contact-";
}
