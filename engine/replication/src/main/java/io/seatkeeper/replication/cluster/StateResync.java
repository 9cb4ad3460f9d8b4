package io.seatkeeper.replication.cluster;

import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.NodeStartException;
import io.seatkeeper.replication.peer.PeerChannels;
import io.seatkeeper.replication.peer.PeerMethod;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.peer.PeerUnreachableException;
import io.seatkeeper.replication.peer.PeerWriter;
import io.seatkeeper.replication.snapshot.SnapshotId;
import io.seatkeeper.replication.snapshot.SnapshotStore;
import io.seatkeeper.replication.state.ReplicatedState;
import io.seatkeeper.replication.state.SnapshotContents;
import io.seatkeeper.replication.state.SnapshotTransfer;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.NodeIdentity;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces the states in a data directory with the leaders', before anything is loaded from them.
 *
 * <p>The logs are kept: they hold this node's promises to its peers. A leader serves its state only
 * after committing a command through its log, so a majority agrees with that state: a leader whose
 * own state is wrong has lost its followers at the same checkpoint.
 */
public final class StateResync {
  private static final Logger LOGGER = LoggerFactory.getLogger(StateResync.class);
  private static final long SNAPSHOT_MILLIS = 70_000;
  private static final long AGAIN_MILLIS = 1_000;

  private final DataDirectory directory;
  private final ClusterSetup cluster;
  private final Function<String, ReplicatedState.Factory> states;

  public StateResync(
      DataDirectory directory,
      ClusterSetup cluster,
      Function<String, ReplicatedState.Factory> states) {
    this.directory = directory;
    this.cluster = cluster;
    this.states = states;
  }

  /** Fetches every log's state, waiting for a leader where necessary. */
  public void fetch() {
    for (String group : directory.begunLogs()) {
      while (!fetch(group)) {
        try {
          cluster.time().sleep(Duration.ofMillis(AGAIN_MILLIS));
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
          throw new NodeStartException("The start was interrupted.", e);
        }
      }
    }
  }

  private boolean fetch(String group) {
    try {
      String leader = leaderOf(group);
      PeerChannels peers = cluster.peers();
      peers
          .call(
              leader, PeerMethod.SNAPSHOT, new PeerWriter().text(group).toBytes(), SNAPSHOT_MILLIS)
          .join();
      SnapshotStore store = SnapshotStore.open(directory.group(group).snapshots());
      SnapshotId snapshot =
          new SnapshotTransfer(directory.group(group), store).fetch(peers, leader, _ -> false);
      if (snapshot == null) {
        return false;
      }
      new SnapshotContents(directory.identity().incarnation(), states.apply(group))
          .verify(store.incomingFile(), snapshot);
      store.adopt(snapshot, store.incomingFile());
      LOGGER.info("{}: copied the state from {}, as of entry {}", group, leader, snapshot.index());
      return true;
    } catch (IOException
        | CompletionException
        | PeerRejectedException
        | PeerUnreachableException e) {
      LOGGER.warn(
          "{}: waiting for a leader with a majority to copy the state from: {}",
          group,
          NodeHealth.rootMessage(e));
      return false;
    }
  }

  private String leaderOf(String group) {
    NodeIdentity identity = directory.identity();
    for (PeerStatus node : cluster.hellos()) {
      for (PeerStatus.Log log : node.groups()) {
        if (node.isInClusterOf(identity) && log.group().equals(group) && log.leads()) {
          return node.address();
        }
      }
    }
    throw new PeerRejectedException(
        "it has no leader. If a majority of the voters stopped on a state hash mismatch, an"
            + " operator must decide: compare 'seatkeeper admin shards' and see"
            + " docs/OPERATIONS.md.");
  }
}
