package io.seatkeeper.replication.node;

import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.NodeStartException;
import io.seatkeeper.replication.cluster.ClusterParticipant;
import io.seatkeeper.replication.cluster.SupersededClusterCheck;
import io.seatkeeper.replication.time.TimeSource;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Blocks a starting node until it may open. */
record StartupGate(NodeLogs logs, NodeHealth health, TimeSource time) {
  private static final Logger LOGGER = LoggerFactory.getLogger(StartupGate.class);
  private static final long LOOK_MILLIS = 5;
  private static final long WORD_NANOS = 5_000_000_000L;

  /** Waits until the logs of a node go on that has nobody else to ask. */
  void awaitLeadership() {
    while (!logs.areReady()) {
      health.throwIfBroken();
      pause();
    }
  }

  /**
   * Waits until the cluster has the node as its member, and the node's logs have caught up.
   *
   * @throws NodeStartException when the cluster was given up
   */
  void awaitMembership(ClusterParticipant cluster, SupersededClusterCheck clusterCheck) {
    long nextWordNanos = time.nanos() + WORD_NANOS;
    while (!cluster.isMember() || !logs.areReady()) {
      health.throwIfBroken();
      clusterCheck.refuse();
      cluster.askForAdmission();
      pause();
      if (time.nanos() - nextWordNanos > 0) {
        nextWordNanos = time.nanos() + WORD_NANOS;
        LOGGER.info("Waiting for {}", cluster.whatIsMissing());
      }
    }
    clusterCheck.refuseAtLast();
  }

  private void pause() {
    try {
      time.sleep(Duration.ofMillis(LOOK_MILLIS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new NodeStartException("The start was interrupted.", e);
    }
  }
}
