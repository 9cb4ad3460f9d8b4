package io.seatkeeper.server.payment;

/**
 * A refund as it stands with its provider.
 *
 * @param refund the provider's reference
 * @param amount in minor units
 */
public record MadeRefund(String refund, long amount, State state) {
  /** What became of the money. */
  public enum State {
    /** It is on its way. */
    UNDER_WAY,
    /** The buyer has it, as far as anybody knows. */
    RETURNED,
    /** It came back. */
    FAILED
  }
}
