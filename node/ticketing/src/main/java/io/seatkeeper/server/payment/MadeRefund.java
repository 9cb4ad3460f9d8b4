package io.seatkeeper.server.payment;

/**
 * A refund and its status at the provider.
 *
 * @param refund the provider's reference
 * @param amount in minor units
 * @param createdMillis when it was made, in milliseconds since the epoch
 */
public record MadeRefund(String refund, long amount, State state, long createdMillis) {
  /** For a provider that does not say when it was made. It then counts as made just now. */
  public MadeRefund(String refund, long amount, State state) {
    this(refund, amount, state, Long.MAX_VALUE);
  }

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
