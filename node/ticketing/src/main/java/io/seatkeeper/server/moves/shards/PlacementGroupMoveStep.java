package io.seatkeeper.server.moves.shards;

/** The steps of a move. The driver may fail after any of them. */
public enum PlacementGroupMoveStep {
  /** The catalogue has given the move its epoch. */
  BEGUN,
  /** The source has stopped the group. */
  FROZEN,
  /** The destination has what the group's events need. */
  COPIED,
  /** The destination has the group, all at once. */
  ACTIVATED,
  /** The catalogue names the destination. */
  FINISHED,
  /** The source has removed what it had. */
  FORGOTTEN,
  /** The move is aborted: the destination rejects the group from now on. */
  KEPT_OUT,
  /** The source has resumed sales. */
  UNFROZEN;

  /** Notified after each step. Tests throw from it to simulate the loss of the driver. */
  @FunctionalInterface
  public interface Listener {
    Listener NONE = _ -> {};

    void onStepDone(PlacementGroupMoveStep step);
  }
}
