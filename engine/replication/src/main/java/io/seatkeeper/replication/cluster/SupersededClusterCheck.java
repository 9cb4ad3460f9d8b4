package io.seatkeeper.replication.cluster;

import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.NodeStartException;
import io.seatkeeper.replication.peer.PeerChannels;
import io.seatkeeper.replication.peer.PeerMethod;
import io.seatkeeper.replication.peer.PeerReader;
import io.seatkeeper.replication.peer.PeerWriter;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.replication.storage.StopReason;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Detects that a cluster was abandoned and replaced by another: its nodes would sell the same seats
 * again if a majority of them came back.
 */
public final class SupersededClusterCheck implements AutoCloseable {
  /** Generous, because processes that have just started are slow. */
  private static final long ANSWER_MILLIS = 3_000;

  private static final long PAUSE_MILLIS = 1_000;

  private final UUID cluster;
  private final CountDownLatch firstPoll = new CountDownLatch(1);
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile @Nullable String successor;

  private SupersededClusterCheck(UUID cluster) {
    this.cluster = cluster;
  }

  /** Responds with the id of the cluster that this node's cluster replaced. */
  public static CompletableFuture<byte[]> replacedClusterResponse(NodeIdentity identity) {
    UUID replacedCluster = identity.replaces();
    return CompletableFuture.completedFuture(
        new PeerWriter().text(replacedCluster == null ? "" : replacedCluster.toString()).toBytes());
  }

  /** Polls a starting node's seeds until the check is closed. */
  public static SupersededClusterCheck start(NodeConfig config, NodeIdentity identity) {
    SupersededClusterCheck clusterCheck = new SupersededClusterCheck(identity.cluster());
    ClusterConfig itsCluster = config.cluster();
    if (itsCluster == null) {
      clusterCheck.firstPoll.countDown();
    } else {
      List<String> others =
          itsCluster.seeds().stream().filter(seed -> !seed.equals(itsCluster.address())).toList();
      Thread.startVirtualThread(() -> clusterCheck.run(config, others));
    }
    return clusterCheck;
  }

  private void run(NodeConfig config, List<String> others) {
    try (ClusterSetup setup = new ClusterSetup(config)) {
      do {
        Map<String, CompletableFuture<@Nullable UUID>> responses = new HashMap<>();
        others.forEach(other -> responses.put(other, fetchReplacedCluster(setup.peers(), other)));
        responses.forEach(
            (other, response) -> successor = cluster.equals(response.join()) ? other : successor);
        firstPoll.countDown();
      } while (successor == null && !closed.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS));
    } catch (NodeStartException _) {
      // Its certificates are not right, as the start itself says.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      firstPoll.countDown();
    }
  }

  /**
   * Does nothing while no successor is known.
   *
   * @throws NodeStartException when the node's cluster was superseded
   */
  public void throwIfSuperseded() {
    String successorName = successor;
    if (successorName != null) {
      throw NodeStartException.permanent(
          StopReason.LOG,
          "This node's cluster ("
              + cluster
              + ") was superseded: another cluster has taken over its sales, and the node at "
              + successorName
              + " belongs to that one. Move this data directory away and keep it: it may have sales"
              + " that the new cluster lacks. Then join the node with an empty directory.");
    }
  }

  /**
   * Waits until every seed has been polled once, which takes a few seconds at most.
   *
   * @throws NodeStartException as {@link #throwIfSuperseded}
   */
  public void awaitAndVerify() {
    try {
      firstPoll.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new NodeStartException("The start was interrupted.", e);
    }
    throwIfSuperseded();
  }

  @Override
  public void close() {
    closed.countDown();
  }

  /** Removes the nodes whose cluster was superseded by that of another listed node. */
  static List<PeerStatus> withoutSuperseded(PeerChannels peers, List<PeerStatus> nodes) {
    if (nodes.stream().map(PeerStatus::cluster).distinct().count() == 1) {
      return nodes;
    }
    Set<String> givenUp =
        nodes.stream()
            .map(node -> clusterReplacedBy(peers, node.address()))
            .filter(Objects::nonNull)
            .map(UUID::toString)
            .collect(Collectors.toSet());
    return nodes.stream().filter(node -> !givenUp.contains(node.cluster())).toList();
  }

  /** The cluster that a node's cluster replaced; null for none. */
  static @Nullable UUID clusterReplacedBy(PeerChannels peers, String address) {
    return fetchReplacedCluster(peers, address).join();
  }

  private static CompletableFuture<@Nullable UUID> fetchReplacedCluster(
      PeerChannels peers, String address) {
    return peers
        .call(address, PeerMethod.REPLACES, new byte[0], ANSWER_MILLIS)
        .handle((response, failure) -> {
          // Builds that do not know the question replace nobody.
          String cluster = failure == null ? new PeerReader(response).text() : "";
          return cluster.isEmpty() ? null : UUID.fromString(cluster);
        });
  }
}
