package io.seatkeeper.core.command;

/**
 * The signed claims of a hold token. A shard first sees the token with its first hold, or when it
 * is admitted from a waiting room.
 *
 * @param token its random number, never 0
 * @param workspace the workspace it was made for
 * @param deadlineLogMillis when it ends, in the shard's log time; a shard that knows the token
 *     keeps its own deadline
 * @param buyer the buyer's pseudonym, or the token's own text when the shop names none; counted
 *     against purchase limits
 */
public record TokenLease(long token, String workspace, long deadlineLogMillis, String buyer) {

  /** The prefix of the buyer's name when the token stands in for an anonymous buyer. */
  public static final String UNNAMED = "token:";

  /** Whether the shop has identified the buyer. */
  public boolean hasNamedBuyer() {
    return !buyer.isEmpty() && !buyer.startsWith(UNNAMED);
  }
}
