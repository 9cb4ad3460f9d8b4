package io.seatkeeper.replication;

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
   * What a leader sees.
   *
   * @param voters how many have a vote, itself counted
   * @param votersReachable how many of them have answered just now, itself counted
   * @param lags how far each other replica is behind
   */
  public record Leadership(int voters, int votersReachable, List<Lag> lags) {
    public Leadership {
      lags = List.copyOf(lags);
    }
  }

  /**
   * How far a replica is behind.
   *
   * @param node its name, or its id while the name was not heard or a newer node has it; another
   *     one for each replica of a shard
   * @param entries that the leader has committed and the replica does not know to be
   */
  public record Lag(String node, long entries) {}
}
