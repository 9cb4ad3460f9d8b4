package io.seatkeeper.core.failure;

/** Thrown when the log or a state requires a newer build; this build must stop. */
public final class UpgradeNeededException extends StateDivergedException {
  private static final long serialVersionUID = 1L;

  public UpgradeNeededException(String message) {
    super(message);
  }
}
