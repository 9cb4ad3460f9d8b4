package io.seatkeeper.core.command;

/**
 * Which of an order's links and ticket codes are valid.
 *
 * @param generation the number of reissues, from which the keys are derived
 * @param keyHash the first 16 bytes of the SHA-256 of the order key, in hexadecimal; empty in
 *     generation 0
 * @param codesFromSeconds the buyer's codes with an earlier Unix time are withdrawn
 * @param recipientErased whether the link was emailed to an address that is no longer stored
 */
public record OrderLink(
    int generation, String keyHash, long codesFromSeconds, boolean recipientErased) {
  public static final OrderLink ORIGINAL = new OrderLink(0, "", 0, false);

  public static final int HASH_CHARACTERS = 32;

  /** Whether it is a later state than another. An order's link never returns to an earlier one. */
  public boolean supersedes(OrderLink other) {
    return generation == other.generation
        ? recipientErased && !other.recipientErased
        : generation > other.generation;
  }

  public OrderLink withRecipientErased() {
    return new OrderLink(generation, keyHash, codesFromSeconds, true);
  }
}
