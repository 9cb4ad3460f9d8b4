package io.seatkeeper.server.payment;

import io.seatkeeper.server.json.ApiEnum;
import org.jspecify.annotations.Nullable;

/**
 * A chargeback or inquiry about a payment, from the buyer's bank.
 *
 * @param id the provider's reference
 * @param payment the provider's reference for the payment
 * @param reason as worded by the provider
 * @param amount in minor units
 * @param currency ISO 4217
 * @param openedMillis wall-clock time
 * @param answerByMillis the wall-clock deadline for the organiser's response; null if there is
 *     nothing to respond to
 * @param kind may change, as when an inquiry becomes a chargeback
 */
public record Dispute(
    String id,
    String payment,
    State state,
    String reason,
    long amount,
    String currency,
    long openedMillis,
    @Nullable Long answerByMillis,
    Kind kind) {
  /** A chargeback. */
  public Dispute(
      String id,
      String payment,
      State state,
      String reason,
      long amount,
      String currency,
      long openedMillis,
      @Nullable Long answerByMillis) {
    this(
        id,
        payment,
        state,
        reason,
        amount,
        currency,
        openedMillis,
        answerByMillis,
        Kind.CHARGEBACK);
  }

  /** The type of a dispute. Its outcome is its {@link State}. */
  @ApiEnum
  public enum Kind {
    /** The bank has taken the money back, and the payment cannot be refunded meanwhile. */
    CHARGEBACK,
    /** The bank only asks about the payment, which can still be refunded. */
    INQUIRY,
    /** The card network has stopped a chargeback, by blocking it or by repaying the buyer. */
    PREVENTED
  }

  /** The status of a dispute. */
  @ApiEnum
  public enum State {
    /** The organiser needs to respond. */
    OPEN,
    /** The bank is reviewing the response. */
    ANSWERED,
    /** The organiser keeps the money. */
    WON,
    /** The buyer gets the money back. */
    LOST;

    /** Whether this status is final. */
    public boolean isOver() {
      return this == WON || this == LOST;
    }
  }
}
