package io.seatkeeper.replication.cluster;

import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.NodeBuildInfo;
import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.peer.PeerChannels;
import io.seatkeeper.replication.peer.PeerMethod;
import io.seatkeeper.replication.peer.PeerWriter;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.replication.time.TimeSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ensures that this node is a member of every log, under its current address. */
final class MembershipTask {
  private static final Logger LOGGER = LoggerFactory.getLogger(MembershipTask.class);
  private static final long ADMIT_MILLIS = 35_000;
  private static final long RETRY_NANOS = 300_000_000;

  private final NodeIdentity identity;
  private final ClusterConfig cluster;
  private final Supplier<List<Replica>> replicas;
  private final PeerChannels peers;
  private final PeerMonitor peerMonitor;
  private final Supplier<Collection<String>> others;
  private final TimeSource time;
  private long nextRequestNanos;
  private CompletableFuture<Void> pendingRequest = CompletableFuture.completedFuture(null);

  /**
   * @param others the addresses at which other nodes are looked for
   */
  MembershipTask(
      NodeIdentity identity,
      ClusterConfig cluster,
      Supplier<List<Replica>> replicas,
      PeerChannels peers,
      PeerMonitor peerMonitor,
      Supplier<Collection<String>> others,
      TimeSource time) {
    this.identity = identity;
    this.cluster = cluster;
    this.replicas = replicas;
    this.peers = peers;
    this.peerMonitor = peerMonitor;
    this.others = others;
    this.time = time;
    this.nextRequestNanos = time.nanos();
  }

  /** Whether every sales log has this node as a member, at its address. */
  boolean isMember() {
    return replicas.get().stream().filter(Replica::isServed).allMatch(this::isMemberOf);
  }

  /** By this node's own log and, as that may be behind, by its leader's. */
  private boolean isMemberOf(Replica replica) {
    List<PeerStatus.Peer> members = replica.member().peers();
    boolean alone = identity.isFounder() && members.size() == 1;
    return alone || (containsSelf(members) && !isOmittedByLeader(replica.group()));
  }

  private boolean containsSelf(List<PeerStatus.Peer> members) {
    return members.stream()
        .anyMatch(peer ->
            peer.id().equals(identity.node().toString())
                && peer.address().equals(cluster.address()));
  }

  /** Whether the log's leader does not list this node as a member. */
  private boolean isOmittedByLeader(String group) {
    PeerStatus leader = leaderOf(group);
    return leader != null
        && leader.groups().stream()
            .anyMatch(log -> log.group().equals(group) && !containsSelf(log.peers()));
  }

  private @Nullable PeerStatus leaderOf(String group) {
    String clusterId = identity.cluster().toString();
    List<PeerStatus> nodes =
        peerMonitor.freshStatuses().stream()
            .filter(node -> node.cluster().equals(clusterId))
            .toList();
    return OperatorCommandRouter.findLeader(nodes, group);
  }

  /**
   * Requests membership of the logs that lack this node, one at a time. Also needed after startup,
   * because a repair removes unreachable members.
   */
  synchronized void requestMembership() {
    if (!pendingRequest.isDone() || time.nanos() - nextRequestNanos < 0) {
      return;
    }
    nextRequestNanos = time.nanos() + RETRY_NANOS;
    for (Replica replica : replicas.get()) {
      PeerStatus leader =
          !replica.hasLog() || isMemberOf(replica) ? null : leaderOf(replica.group());
      if (leader != null) {
        pendingRequest = requestMembership(leader.address(), replica.group());
        return;
      }
    }
  }

  private CompletableFuture<Void> requestMembership(String leader, String group) {
    return peers
        .call(
            leader,
            PeerMethod.ADMIT,
            new PeerWriter()
                .text(group)
                .text(identity.cluster().toString())
                .text(identity.node().toString())
                .text(cluster.address())
                .bool(cluster.votes())
                .number(NodeBuildInfo.current().featureVersion())
                .toBytes(),
            ADMIT_MILLIS)
        .handle((_, failure) -> {
          if (failure != null) {
            LOGGER
                .atInfo()
                .addKeyValue("shard", group)
                .log("{} has not added this node yet: {}", group, NodeHealth.rootMessage(failure));
          }
          return null;
        });
  }

  /** Describes what the startup is waiting for. */
  String describeStartupWait() {
    List<String> waits = new ArrayList<>();
    for (Replica replica : replicas.get()) {
      if (!replica.isServed()) {
        continue;
      }
      if (!isMemberOf(replica)) {
        waits.add(replica.group() + " to add this node");
      } else if (!replica.shard().status().ready()) {
        waits.add(replica.group() + " to have a leader and to catch up");
      }
    }
    List<PeerStatus> statuses = peerMonitor.freshStatuses();
    return (waits.isEmpty() ? "the shards to be ready" : String.join(", ", waits))
        + "; "
        + (statuses.isEmpty()
            ? "no other node responds. "
                + others.get().stream()
                    .map(peerMonitor::lastFailure)
                    .collect(Collectors.joining("; "))
                + ". If their addresses have changed, add one of them to cluster.seeds"
            : describeResponders(identity, statuses));
  }

  /** Nodes of another cluster never help: after a restore an old directory waits for them. */
  static String describeResponders(NodeIdentity identity, List<PeerStatus> statuses) {
    long ownCount = statuses.stream().filter(hello -> hello.isInClusterOf(identity)).count();
    return ownCount > 0
        ? ownCount + " other nodes respond"
        : "the nodes that respond belong to another cluster. To join them, start this node with an"
            + " empty data directory, after 'seatkeeper admin join'";
  }
}
