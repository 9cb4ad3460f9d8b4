package io.seatkeeper.simulation.cluster;

/** The kinds of thing that happen to machines, logs and requests in a simulation. */
public enum SimulationEvent {
  ELECTION,
  /** A leader lost an unacknowledged entry. */
  ENTRY_LOST,
  DEATH,
  /** A replica restarted from its own disk. */
  RESTART,
  EMPTY_DISK,
  PAUSE,
  CLOCK_JUMP,
  SNAPSHOT,
  /** An altered copy of the state was rejected, as it must be. */
  ALTERED_COPY,
  RETRY,
  /** A request arrived twice. */
  DOUBLED,
  /** A response came from the idempotency cache. */
  REPEATED,
  /** A client received a response. */
  ANSWER,
  /** A group became active on another shard. */
  MOVE,
  MOVE_ABANDONED,
  /** A group with orders was archived. */
  ORDERS_ARCHIVED,
  /** Such a group returned to memory. */
  ORDERS_UNARCHIVED,
  /** A command was rejected because it needs an archive's content. */
  ARCHIVE_NEEDED,
  /** A replica restored a snapshot that has archives. */
  RESTART_WITH_ARCHIVES,
  UPGRADE
}
