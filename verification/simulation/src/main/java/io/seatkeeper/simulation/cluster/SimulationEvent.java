package io.seatkeeper.simulation.cluster;

/** The kinds of thing that happen to machines, logs and requests in a simulation. */
public enum SimulationEvent {
  /** A machine began to lead. */
  ELECTION,
  /** A leader lost an entry that nobody was told of. */
  ENTRY_LOST,
  /** A machine died. */
  DEATH,
  /** A replica began again with what its disk had. */
  RESTART,
  /** A replica began again with an empty disk. */
  EMPTY_DISK,
  /** A machine stood still for a while. */
  PAUSE,
  /** A wall clock jumped. */
  CLOCK_JUMP,
  /** A replica copied its state. */
  SNAPSHOT,
  /** A copy with one thing altered was refused, as it must be. */
  ALTERED_COPY,
  /** A client asked again. */
  RETRY,
  /** A request arrived twice. */
  DOUBLED,
  /** A request was answered from memory. */
  REPEATED,
  /** A client heard an answer. */
  ANSWER,
  /** A group became active on another shard. */
  MOVE,
  /** A move was given up. */
  MOVE_ABANDONED,
  /** A group with orders was archived. */
  ORDERS_ARCHIVED,
  /** Such a group returned to memory. */
  ORDERS_UNARCHIVED,
  /** A command was refused because it needs an archive's content. */
  ARCHIVE_NEEDED,
  /** A replica restored a snapshot that has archives. */
  RESTART_WITH_ARCHIVES,
  /** A machine came back with a newer build. */
  UPGRADE
}
