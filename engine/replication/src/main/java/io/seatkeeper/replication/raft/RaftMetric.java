package io.seatkeeper.replication.raft;

/** A Raft library metric of one of this node's logs. */
public sealed interface RaftMetric {
  String shard();

  /** Its name, words joined by underscores, the unit last. */
  String name();

  /** The help text. */
  String meaning();

  /** A gauge. */
  record Level(String shard, String name, String meaning, double value) implements RaftMetric {}

  /** A counter, which starts at zero with the process. */
  record Tally(String shard, String name, String meaning, long count) implements RaftMetric {}

  /**
   * A latency summary.
   *
   * @param medianSeconds of the last few minutes
   */
  record Timing(
      String shard,
      String name,
      String meaning,
      long count,
      double medianSeconds,
      double p99Seconds)
      implements RaftMetric {}
}
