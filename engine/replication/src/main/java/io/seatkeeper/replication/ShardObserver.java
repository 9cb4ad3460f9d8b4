package io.seatkeeper.replication;

/**
 * Receives a shard's timings, for metrics. Called on the worker threads: must neither block nor
 * throw, and should not allocate.
 */
public interface ShardObserver {
  ShardObserver NONE = new ShardObserver() {};

  /** This node leads and has handed an entry with this many commands to the log. */
  default void entrySubmitted(int commands) {}

  /**
   * An entry that this node submitted is durable on a majority and applied here.
   *
   * @param nanos since it was handed to the log
   */
  default void entryCommitted(long nanos) {}

  /**
   * An entry was applied.
   *
   * @param nanos waiting for readers of the state included
   */
  default void entryApplied(long nanos) {}

  /**
   * A snapshot is durable.
   *
   * @param nanos writing it took, beside the shard's work
   */
  default void snapshotWritten(long nanos) {}
}
