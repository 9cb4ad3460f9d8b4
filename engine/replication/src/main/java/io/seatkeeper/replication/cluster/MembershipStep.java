package io.seatkeeper.replication.cluster;

/** The steps of a membership change; the log's leader may be lost after any of them. */
public enum MembershipStep {
  /** The leader knows who is to be a member. */
  DECIDED,
  /** The log was asked to change its members. */
  ASKED,
  /** The log has the new members. */
  CHANGED;

  /** Hears of every step that was done; a test ends a node from it. */
  @FunctionalInterface
  public interface Listener {
    /** Hears nothing. */
    Listener NONE = (_, _) -> {};

    void done(String group, MembershipStep step);
  }
}
