package io.seatkeeper.replication.cluster;

import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.NodeStartException;
import io.seatkeeper.replication.peer.PeerUnreachableException;
import io.seatkeeper.replication.raft.VoteSendPreconditions;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.NodeIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles a node whose data directory was restored from a copy, or whose whole disk was rolled back
 * ({@link DiskRollbackDetector}).
 *
 * <p>Such a node has lost the acknowledgements and votes that it gave since then. As a voter it
 * could form a majority with another such node and sell the same seats again. So it rejoins its
 * cluster as a new node, once the others have a majority without it.
 */
public final class RestoredDiskHandler {
  private static final Logger LOGGER = LoggerFactory.getLogger(RestoredDiskHandler.class);
  private static final long AGAIN_MILLIS = 1_000;
  private static final long LOG_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

  private RestoredDiskHandler() {}

  /** A step before each vote, which makes earlier copies of the directory detectable as stale. */
  public static VoteSendPreconditions.Step markerRenewalStep(DataDirectory directory) {
    NodeIdentity identity = directory.identity();
    return log -> {
      for (String group : directory.logs()) {
        if (identity.groupId(group).equals(log.getUuid())) {
          directory.group(group).invalidateCopies();
        }
      }
    };
  }

  /** The directory that the node starts with: the same, or a new node's. */
  public static DataDirectory resetIfCopied(NodeConfig config, DataDirectory directory)
      throws IOException {
    if (!directory.isCopy()) {
      return directory;
    }
    Path place = config.dataDirectory();
    if (config.cluster() == null) {
      LOGGER.warn(
          "{} was restored from a copy. The node continues from that state: sales made after the"
              + " copy was taken are missing.",
          place);
      return directory;
    }
    LOGGER.warn(
        "{} was restored from a copy or rolled back to an earlier state. Entries that this node"
            + " acknowledged since then are missing, so it rejoins its cluster as a new node. If"
            + " nobody copied it, its file system ({}) does not keep inode numbers across restarts:"
            + " move this node to ext4, XFS or Btrfs before you restart another node.",
        place,
        directory.fileSystem());
    awaitLeader(config, directory.identity());
    DataDirectory anew = directory.resetAsNewNode();
    LOGGER.warn(
        "This is now node {}. The previous contents of {} are in its set-aside folder; delete that"
            + " when it is no longer needed.",
        anew.identity().node(),
        place);
    return anew;
  }

  /** Waits until the cluster has a leader, which takes a majority of the other nodes. */
  private static void awaitLeader(NodeConfig config, NodeIdentity identity) {
    long nextLogNanos = config.time().nanos();
    try (ClusterSetup cluster = new ClusterSetup(config)) {
      while (!clusterHasLeader(cluster, identity)) {
        if (config.time().nanos() - nextLogNanos >= 0) {
          nextLogNanos = config.time().nanos() + LOG_INTERVAL_NANOS;
          LOGGER.warn(
              "Waiting for a majority of the other nodes; this node's log stays closed until then."
                  + " If the whole cluster was shut down cleanly and moved, stop all nodes and run"
                  + " on each: seatkeeper admin moved. If all of its disks were rolled back to"
                  + " snapshots, restore the continuous backup, or without one run on one node:"
                  + " seatkeeper admin recover.");
        }
        config.time().sleep(Duration.ofMillis(AGAIN_MILLIS));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new NodeStartException("The start was interrupted.", e);
    }
  }

  static boolean clusterHasLeader(ClusterSetup cluster, NodeIdentity identity) {
    List<PeerStatus> nodes;
    try {
      nodes = cluster.hellos();
    } catch (PeerUnreachableException _) {
      return false;
    }
    return nodes.stream()
        .filter(node -> node.isInClusterOf(identity))
        .flatMap(node -> node.groups().stream())
        .anyMatch(PeerStatus.Log::leads);
  }
}
