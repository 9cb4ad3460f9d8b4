package io.seatkeeper.replication;

/** Thrown for a causal token that this shard cannot honour. */
public final class CausalTokenException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  public CausalTokenException(String message) {
    super(message);
  }
}
