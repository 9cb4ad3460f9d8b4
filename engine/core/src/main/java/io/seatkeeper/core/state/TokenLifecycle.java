package io.seatkeeper.core.state;

/**
 * The recorded changes to a hold token's lifetime.
 *
 * @param extensions how often it was extended
 * @param extendedMillis by how much in all
 * @param orders how many orders were opened on it
 */
public record TokenLifecycle(int extensions, long extendedMillis, int orders) {
  /** Nothing yet. */
  public static final TokenLifecycle NONE = new TokenLifecycle(0, 0, 0);

  /** Of each the greater: what two shards know of one token. */
  TokenLifecycle merged(TokenLifecycle other) {
    return new TokenLifecycle(
        Math.max(extensions, other.extensions),
        Math.max(extendedMillis, other.extendedMillis),
        Math.max(orders, other.orders));
  }
}
