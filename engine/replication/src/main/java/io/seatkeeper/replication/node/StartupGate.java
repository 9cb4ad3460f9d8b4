package io.seatkeeper.replication.node;

import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.NodeStartException;
import io.seatkeeper.replication.cluster.ClusterParticipant;
import io.seatkeeper.replication.cluster.PeerStatus;
import io.seatkeeper.replication.cluster.Replica;
import io.seatkeeper.replication.cluster.SupersededClusterCheck;
import io.seatkeeper.replication.time.TimeSource;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Blocks a starting node until it may open. */
record StartupGate(NodeLogs logs, ShardLoader loader, NodeHealth health, TimeSource time) {
  private static final Logger LOGGER = LoggerFactory.getLogger(StartupGate.class);
  private static final long POLL_MILLIS = 5;
  private static final long LOG_INTERVAL_NANOS = 5_000_000_000L;

  /** A log that can elect a leader does so within this many election timeouts of the others. */
  private static final int ELECTION_ROUNDS = 8;

  /** Waits until a node without peers leads all of its logs. */
  void awaitLeadership() {
    while (!isReady()) {
      health.throwIfBroken();
      loadShardsAndPause();
    }
  }

  /**
   * Waits until the cluster has the node as its member, and the node has caught up with every log
   * that has a leader. At least one must have.
   *
   * @throws NodeStartException when the cluster was superseded
   */
  void awaitMembership(
      ClusterParticipant cluster, SupersededClusterCheck clusterCheck, Duration electionTimeout)
      throws IOException {
    long electionNanos = ELECTION_ROUNDS * electionTimeout.toNanos();
    long leaderlessNanos = time.nanos() + electionNanos;
    long nextLogNanos = time.nanos() + LOG_INTERVAL_NANOS;
    while (!isReady() || !cluster.isMember()) {
      health.throwIfBroken();
      clusterCheck.throwIfSuperseded();
      cluster.requestMembership();
      if (!cluster.isMember()
          || logs.router().shards().stream().noneMatch(log -> log.status().ready())) {
        leaderlessNanos = time.nanos() + electionNanos;
      } else if (time.nanos() - leaderlessNanos > 0 && lacksOnlyLeaders(cluster)) {
        LOGGER.warn("Serving the other shards while waiting for {}", cluster.describeStartupWait());
        break;
      }
      loadShardsAndPause();
      if (time.nanos() - nextLogNanos > 0) {
        nextLogNanos = time.nanos() + LOG_INTERVAL_NANOS;
        LOGGER.info("Waiting for {}", cluster.describeStartupWait());
      }
    }
    clusterCheck.awaitAndVerify();
  }

  /** In this order, because only a catalogue that has caught up lists all shards. */
  private boolean isReady() {
    return logs.areReady() && loader.isComplete();
  }

  private boolean lacksOnlyLeaders(ClusterParticipant cluster) throws IOException {
    List<PeerStatus> nodes = cluster.adminClient().reachableNodes();
    boolean all = true;
    for (Replica replica : logs.all()) {
      if (replica.isServed() && !replica.shard().status().ready()) {
        all &= LeaderlessReplay.applyCommitted(replica, nodes);
      }
    }
    return all && loader.isComplete();
  }

  private void loadShardsAndPause() {
    try {
      loader.loadAddedShards();
      time.sleep(Duration.ofMillis(POLL_MILLIS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new NodeStartException("The start was interrupted.", e);
    }
  }
}
