package io.seatkeeper.replication.cluster;

/** The steps of a membership change; the log's leader may be lost after any of them. */
public enum MembershipStep {
  /** The leader has chosen the new members. */
  DECIDED,
  /** The log was asked to change its members. */
  ASKED,
  /** The log has the new members. */
  CHANGED;

  /** Called after each step; tests use it to kill a node. */
  @FunctionalInterface
  public interface Listener {
    Listener NONE = (_, _) -> {};

    void onStep(String group, MembershipStep step);
  }
}
