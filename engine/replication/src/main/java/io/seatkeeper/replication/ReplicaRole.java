package io.seatkeeper.replication;

import java.util.Locale;

/** A node's part in one Raft log. */
public enum ReplicaRole {
  LEADER,
  FOLLOWER,
  CANDIDATE,

  /** It copies the log, but does not vote. */
  LISTENER;

  /** The word in messages between nodes, and in what operators read. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
