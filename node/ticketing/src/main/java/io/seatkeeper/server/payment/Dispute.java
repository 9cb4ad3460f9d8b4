package io.seatkeeper.server.payment;

import org.jspecify.annotations.Nullable;

/**
 * A payment that a buyer's bank takes back, or asks about.
 *
 * @param id the provider's reference
 * @param payment the provider's reference of the payment
 * @param reason in the provider's words
 * @param amount in minor units
 * @param currency ISO 4217
 * @param openedMillis by the wall clock
 * @param answerByMillis until when the organiser can answer, by the wall clock; null when there is
 *     nothing to answer
 */
public record Dispute(
    String id,
    String payment,
    State state,
    String reason,
    long amount,
    String currency,
    long openedMillis,
    @Nullable Long answerByMillis) {
  /** How far it is. */
  public enum State {
    /** The organiser has to answer. */
    OPEN,
    /** The bank looks at the answer. */
    ANSWERED,
    /** The money is the organiser's. */
    WON,
    /** The money is the buyer's. */
    LOST;

    /** Whether nothing changes any more. */
    public boolean isOver() {
      return this == WON || this == LOST;
    }
  }
}
