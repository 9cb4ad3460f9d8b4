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
  private static final long LOOK_MILLIS = 5;
  private static final long WORD_NANOS = 5_000_000_000L;

  /** A log that can elect a leader does so within this many election timeouts of the others. */
  private static final int ELECTION_ROUNDS = 8;

  /** Waits until a node without peers leads all of its logs. */
  void awaitLeadership() {
    while (!isReady()) {
      health.throwIfBroken();
      advance();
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
    long nextWordNanos = time.nanos() + WORD_NANOS;
    while (!isReady() || !cluster.isMember()) {
      health.throwIfBroken();
      clusterCheck.refuse();
      cluster.askForAdmission();
      if (!cluster.isMember()
          || logs.router().shards().stream().noneMatch(log -> log.status().ready())) {
        leaderlessNanos = time.nanos() + electionNanos;
      } else if (time.nanos() - leaderlessNanos > 0 && lacksOnlyLeaders(cluster)) {
        LOGGER.warn("Serving the other shards while waiting for {}", cluster.whatIsMissing());
        break;
      }
      advance();
      if (time.nanos() - nextWordNanos > 0) {
        nextWordNanos = time.nanos() + WORD_NANOS;
        LOGGER.info("Waiting for {}", cluster.whatIsMissing());
      }
    }
    clusterCheck.refuseAtLast();
  }

  /** In this order, because only a catalogue that has caught up lists all shards. */
  private boolean isReady() {
    return logs.areReady() && loader.isComplete();
  }

  private boolean lacksOnlyLeaders(ClusterParticipant cluster) throws IOException {
    List<PeerStatus> nodes = cluster.operator().answering();
    boolean all = true;
    for (Replica replica : logs.all()) {
      if (replica.isServed() && !replica.shard().status().ready()) {
        all &= LeaderlessReplay.advance(replica, nodes);
      }
    }
    return all && loader.isComplete();
  }

  private void advance() {
    try {
      loader.advance();
      time.sleep(Duration.ofMillis(LOOK_MILLIS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new NodeStartException("The start was interrupted.", e);
    }
  }
}
