package io.seatkeeper.server.payment;

/**
 * A refund and its status at the provider.
 *
 * @param refund the provider's reference
 * @param amount in minor units
 */
public record MadeRefund(String refund, long amount, State state) {
  /** The status of a refund. */
  public enum State {
    /** The refund is pending. */
    UNDER_WAY,
    /** The buyer has received the money, as far as is known. */
    RETURNED,
    /** The refund failed, and the money came back. */
    FAILED
  }
}
