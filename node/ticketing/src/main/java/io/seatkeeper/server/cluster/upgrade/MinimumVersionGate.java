package io.seatkeeper.server.cluster.upgrade;

import static io.seatkeeper.replication.NodeBuildInfo.MINIMUM_VERSION;

import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.NodeStartException;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.cluster.PeerStatus;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.peer.PeerUnreachableException;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.replication.storage.Stop;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a starting node from serving until all its shards have the minimum feature version, and
 * switches them to it (ADR 0023).
 *
 * <p>The API and the background tasks assume every feature up to that version, so none of them may
 * start before. The node already takes part in its logs and responds to its peers meanwhile. Each
 * shard's leader switches only if every member responds and supports the version. The gate never
 * goes beyond the minimum, because that would rule out a rollback to the previous release.
 */
public final class MinimumVersionGate {
  private static final Logger LOG = LoggerFactory.getLogger(MinimumVersionGate.class);
  private static final Duration RETRY = Duration.ofMillis(500);

  private MinimumVersionGate() {}

  /** Whether every shard of a node has the minimum version. */
  static boolean isReached(Node node) {
    return node.shards().stream()
        .allMatch(shard -> shard.read(ShardView::featureVersion) >= MINIMUM_VERSION);
  }

  /**
   * Waits for as long as it takes, like a node that lacks a majority, and logs what is missing.
   *
   * @throws NodeStartException when the node fails meanwhile
   */
  public static void await(Node node, NodeConfig config) throws InterruptedException {
    if (isReached(node)) {
      return;
    }
    LOG.info("Switching to feature version {}, the minimum for this build", MINIMUM_VERSION);
    try (ClusterSetup operator = new ClusterSetup(config)) {
      String loggedObstacle = "";
      while (!isReached(node)) {
        Optional<Stop> failure = node.fatalStop();
        if (failure.isPresent()) {
          throw new NodeStartException(failure.get().line());
        }
        try {
          rejectOldBuildsInOtherCells(node, operator);
          switchLogs(node, operator);
        } catch (PeerRejectedException | PeerUnreachableException e) {
          String obstacle = String.valueOf(e.getMessage());
          if (!obstacle.equals(loggedObstacle)) {
            LOG.warn("Not serving before feature version {}: {}", MINIMUM_VERSION, obstacle);
            loggedObstacle = obstacle;
          }
        }
        config.time().sleep(RETRY);
      }
    }
  }

  /**
   * Reading the status of a build without the minimum version throws. A cell that does not respond
   * is no obstacle: it may have been removed or have moved, which this cell learns only once it
   * serves.
   */
  private static void rejectOldBuildsInOtherCells(Node node, ClusterSetup operator) {
    for (Cell cell : node.router().cells().others()) {
      try {
        var _ = operator.nodesOf(cell);
      } catch (PeerUnreachableException e) {
        LOG.debug("The cell {} does not respond", cell.name(), e);
      }
    }
  }

  /** Uses the node's own view of its peers, because a seed may belong to another cluster. */
  private static void switchLogs(Node node, ClusterSetup operator) {
    List<PeerStatus> nodes = node.cluster().orElseThrow().adminClient().reachableNodes();
    for (PeerStatus.Log log : nodes.getFirst().groups()) {
      if (log.featureVersion() < MINIMUM_VERSION) {
        operator.switchFeatureVersion(nodes, log.group(), MINIMUM_VERSION);
      }
    }
  }
}
