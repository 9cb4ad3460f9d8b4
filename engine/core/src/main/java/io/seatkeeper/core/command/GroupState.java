package io.seatkeeper.core.command;

/** The state of a placement group on a shard. */
public enum GroupState {
  /** The shard sells the group's events. Also the state of a group unknown to the shard. */
  ACTIVE,

  /** The group is read-only until its move finishes or is abandoned. */
  FROZEN,

  /** The group was here and has left. */
  MOVED
}
