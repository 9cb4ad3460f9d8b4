package io.seatkeeper.server.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.avaje.json.JsonException;
import io.avaje.jsonb.JsonType;
import io.seatkeeper.replication.QuorumStatus;
import io.seatkeeper.replication.QuorumStatus.Member;
import io.seatkeeper.replication.ReplicaRole;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.cluster.PeerStatus;
import io.seatkeeper.replication.cluster.TopologyReader;
import io.seatkeeper.server.cluster.status.ClusterEndpoints;
import io.seatkeeper.server.cluster.status.ClusterResponses.Cluster;
import io.seatkeeper.server.cluster.status.ClusterResponses.ClusterNode;
import io.seatkeeper.server.cluster.status.ClusterResponses.ClusterReplica;
import io.seatkeeper.server.json.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A cluster as an operator's command sees it: the status of the nodes that respond, and what they
 * know of those that do not.
 *
 * @param nodes who answers; at least one
 * @param overview what one of them knows of all; null where no build among them says it
 */
record ObservedCluster(List<PeerStatus> nodes, @Nullable Cluster overview) {
  private static final JsonType<Cluster> CLUSTER = Json.lenientType(Cluster.class);

  ObservedCluster {
    nodes = List.copyOf(nodes);
  }

  /**
   * Queries the cluster's status.
   *
   * @throws io.seatkeeper.replication.peer.PeerUnreachableException if no node responds
   */
  static ObservedCluster of(ClusterSetup operator) {
    List<PeerStatus> nodes = operator.hellos();
    return new ObservedCluster(
        nodes,
        operator
            .fetchReport(nodes, ClusterEndpoints.CLUSTER_SUBJECT)
            .map(ObservedCluster::parseReport)
            .orElse(null));
  }

  private static @Nullable Cluster parseReport(byte[] report) {
    try {
      return CLUSTER.fromJson(new String(report, UTF_8));
    } catch (JsonException | IllegalStateException e) {
      // Of a build that words it otherwise.
      return null;
    }
  }

  /** Each log's membership according to its leader, or else its most advanced replica. */
  List<QuorumStatus> quorums() {
    return TopologyReader.logs(nodes).stream().map(this::quorumOf).toList();
  }

  private QuorumStatus quorumOf(PeerStatus.Log log) {
    List<Member> voters = new ArrayList<>();
    List<Member> followers = new ArrayList<>();
    for (PeerStatus.Peer peer : log.peers()) {
      (peer.voter() ? voters : followers).add(member(peer));
    }
    return new QuorumStatus(log.group(), log.leads(), voters, followers, null);
  }

  private Member member(PeerStatus.Peer peer) {
    for (PeerStatus node : nodes) {
      if (node.node().equals(peer.id())) {
        return new Member(node.name(), peer.id(), peer.address(), true);
      }
    }
    return findNode(peer.id())
        .map(node -> new Member(node.name(), peer.id(), peer.address(), node.alive()))
        .orElseGet(() -> new Member("", peer.id(), peer.address(), false));
  }

  /** Also finds unreachable nodes. */
  Optional<ClusterNode> findNode(String id) {
    return overview == null
        ? Optional.empty()
        : overview.nodes().stream().filter(node -> node.id().equals(id)).findFirst();
  }

  Optional<ClusterReplica> lastKnownReplica(String shard, ClusterNode node) {
    return overview == null
        ? Optional.empty()
        : overview.shards().stream()
            .filter(entry -> entry.shard().equals(shard))
            .flatMap(entry -> entry.replicas().stream())
            .filter(copy -> copy.node().equals(node.name()) && copy.heard() == node.alive())
            .findFirst();
  }

  List<Member> unreachableMembers() {
    Map<String, Member> members = new LinkedHashMap<>();
    for (QuorumStatus log : quorums()) {
      log.voters().forEach(member -> members.putIfAbsent(member.id(), member));
      log.followers().forEach(member -> members.putIfAbsent(member.id(), member));
    }
    nodes.forEach(node -> members.remove(node.node()));
    return List.copyOf(members.values());
  }

  /** Whether any reachable node follows the given node as the leader of a log. */
  boolean hasFollowers(String id, String shard) {
    return nodes.stream()
        .flatMap(node -> node.groups().stream())
        .filter(log -> log.group().equals(shard) && log.role() == ReplicaRole.FOLLOWER)
        .anyMatch(log -> Objects.equals(log.leader(), id));
  }
}
