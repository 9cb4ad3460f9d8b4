package io.seatkeeper.core.state;

/** Thrown when an event's state is inconsistent; the engine then fences the event. */
public final class InvariantBrokenException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String invariant;

  public InvariantBrokenException(String invariant) {
    super("invariant broken: " + invariant);
    this.invariant = invariant;
  }

  /** The name of the invariant, the same on every replica. */
  public String invariant() {
    return invariant;
  }
}
