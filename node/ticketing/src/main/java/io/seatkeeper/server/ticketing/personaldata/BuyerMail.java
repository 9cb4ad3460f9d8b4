package io.seatkeeper.server.ticketing.personaldata;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.ResponseSchema;

/** What became of a mail to a buyer. */
@Json
@ResponseSchema
public record BuyerMail(
    @ApiDoc(
            "Why it was sent: `tickets`, `reservation` with how to pay later, `updated` after the"
                + " order was changed, `cancelled`, `changed`, `reminder`, `confirmation`, which"
                + " asks whether the address is the buyer's, or `orders`, which has the links to"
                + " all orders of the address.")
        String kind,
    @ApiDoc("Tells mails of a kind apart; a later one has a higher number.") long number,
    @ApiDoc(
            "`waiting`, `sent`, `refused` by the mail server for good, or `dropped`: nobody needed"
                + " it any more, or `reason` says why.")
        String state,
    @ApiDoc("Since when.") String at,
    @ApiDoc(
            "What the mail server said when it refused, for good or, while the mail waits, for now;"
                + " or that too many mails were sent; otherwise empty.")
        String reason) {
  public static final String WAITING = "waiting";
  public static final String SENT = "sent";
  public static final String REFUSED = "refused";
  public static final String DROPPED = "dropped";

  /** Whether it did not reach the buyer, who may still need it. */
  public boolean isMissed() {
    return state.equals(REFUSED) || (state.equals(DROPPED) && !reason.isEmpty());
  }
}
