package io.seatkeeper.core.failure;

/** Thrown when this replica's state can no longer be trusted and the replica must stop. */
public class StateDivergedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public StateDivergedException(String message) {
    super(message);
  }
}
