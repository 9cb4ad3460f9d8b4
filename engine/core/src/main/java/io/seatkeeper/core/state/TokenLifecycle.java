package io.seatkeeper.core.state;

/**
 * The recorded changes to a hold token's lifetime.
 *
 * @param extensions the number of extensions
 * @param extendedMillis their total length
 * @param orders the number of orders opened on it
 */
public record TokenLifecycle(int extensions, long extendedMillis, int orders) {
  public static final TokenLifecycle NONE = new TokenLifecycle(0, 0, 0);

  /** Merges two shards' records of one token, taking the maximum of each field. */
  TokenLifecycle mergedWith(TokenLifecycle other) {
    return new TokenLifecycle(
        Math.max(extensions, other.extensions),
        Math.max(extendedMillis, other.extendedMillis),
        Math.max(orders, other.orders));
  }
}
