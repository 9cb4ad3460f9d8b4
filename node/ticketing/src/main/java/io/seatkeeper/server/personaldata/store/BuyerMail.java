package io.seatkeeper.server.personaldata.store;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.ResponseSchema;

/** The delivery status of an email to a buyer. */
@Json
@ResponseSchema
public record BuyerMail(
    @ApiDoc(
            "The reason for the email: `tickets`, `reservation` (instructions for paying later),"
                + " `transferred`, `not-resold`, `discarded` (a restore has dropped the order or"
                + " its payment),"
                + " `payment-reminder`, `updated` (the order was changed), `cancelled`, `changed`,"
                + " `reminder`, `confirmation` (verifies the buyer's address), `message-` with a"
                + " message's id, or `orders` (links to all orders for the address). Failed emails"
                + " to others begin with `contact-waiting`, `contact-transfer` or `staff-`.")
        String kind,
    @ApiDoc("Distinguishes emails of the same kind; a later one has a higher number.") long number,
    @ApiDoc(
            value =
                "`waiting`, `sent`, `refused` (permanently rejected by the mail server) or"
                    + " `dropped` (no longer needed, or see `reason`).",
            openEnum = true)
        MailState state,
    @ApiDoc("When the email entered this state.") String at,
    @ApiDoc(
            "The mail server's response to a permanent rejection, or to a temporary one while the"
                + " email is waiting; or a note that too many emails were sent; otherwise empty.")
        String reason) {
  /** The kind that announces a change of the event, and says nothing of the order. */
  public static final String EVENT_CHANGED = "changed";

  /** False for a held-back email, and for a first one that the mail server rejected. */
  public boolean mayHaveArrived() {
    return number > (state == MailState.REFUSED ? 1 : 0);
  }

  /** Whether it did not reach the buyer, who may still need it. */
  public boolean isUndelivered() {
    return state == MailState.REFUSED || (state == MailState.DROPPED && !reason.isEmpty());
  }
}
