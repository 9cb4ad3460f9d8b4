package io.seatkeeper.replication.raft;

/** A Raft library metric of one of this node's logs. */
public sealed interface RaftMetric {
  /** The shard whose log it is of. */
  String shard();

  /** Its name, words joined by underscores, the unit last. */
  String name();

  /** What it tells, in a line. */
  String meaning();

  /** Something that rises and falls. */
  record Level(String shard, String name, String meaning, double value) implements RaftMetric {}

  /** Something that only rises while the node runs. */
  record Tally(String shard, String name, String meaning, long count) implements RaftMetric {}

  /**
   * How long something takes.
   *
   * @param count how often it was done
   * @param medianSeconds of the last few minutes
   * @param p99Seconds 99 of 100 took no longer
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
