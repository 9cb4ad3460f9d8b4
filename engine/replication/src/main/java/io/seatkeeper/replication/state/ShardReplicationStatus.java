package io.seatkeeper.replication.state;

import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * This node's role and lag in a shard's replication, for metrics.
 *
 * @param shard the shard's name
 * @param leaderKnown whether this node leads, or has heard lately from who does
 * @param leaderChanges how often somebody came to lead since the node started, as it heard
 * @param snapshotWallMillis when the newest snapshot here became durable; empty for none
 * @param leadership what a leader sees of the others; null where this node does not lead
 */
public record ShardReplicationStatus(
    String shard,
    boolean leaderKnown,
    long leaderChanges,
    OptionalLong snapshotWallMillis,
    @Nullable Leadership leadership) {
  /**
   * The leader's view of replication.
   *
   * @param voters including the leader
   * @param votersReachable those that have responded recently, including the leader
   * @param lags one for each other replica
   */
  public record Leadership(int voters, int votersReachable, List<Lag> lags) {
    public Leadership {
      lags = List.copyOf(lags);
    }
  }

  /**
   * The lag of one replica.
   *
   * @param node its name, or its id if the name is unknown or a newer node has it; unique within
   *     the shard
   * @param entries committed on the leader, but not known to be committed on the replica
   */
  public record Lag(String node, long entries) {}
}
