package io.seatkeeper.server.route;

/** An optional property of a route. */
public enum RouteTrait {
  /** Requires an idempotency key. */
  KEYED,
  /**
   * Waits for the causal token in {@code Seatkeeper-Token} or, if that name is free, {@code
   * ?after=}.
   */
  CAUSAL,
  /** Its handler adds a causal token to the response. */
  RETURNS_TOKEN,
  /** Its handler asks buyers for the key in the link of their order or waiting list entry. */
  NEEDS_LINK_KEY,
  /** Yields to sales during a rush (ADR 0060). */
  BACKGROUND,
  /** A change that works before a restored cluster is promoted. It must call no outside service. */
  ALLOWED_IN_QUARANTINE
}
