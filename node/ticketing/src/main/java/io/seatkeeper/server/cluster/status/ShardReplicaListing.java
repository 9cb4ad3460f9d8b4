package io.seatkeeper.server.cluster.status;

import io.seatkeeper.replication.QuorumStatus;
import io.seatkeeper.replication.ReplicaRole;
import io.seatkeeper.server.cluster.status.ClusterResponses.ClusterMember;
import io.seatkeeper.server.cluster.status.ClusterResponses.ClusterNode;
import io.seatkeeper.server.cluster.status.ClusterResponses.ClusterReplica;
import io.seatkeeper.server.cluster.status.ClusterResponses.ClusterShard;
import io.seatkeeper.server.cluster.status.ClusterState.NodeReplicas;
import io.seatkeeper.server.cluster.status.NodeReport.ReplicaReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Lists every shard with its replicas on all nodes.
 *
 * @param shards in the order in which the nodes have them
 */
record ShardReplicaListing(List<ClusterShard> shards) {

  /**
   * Merges the nodes' reports.
   *
   * @param ownReport this node's report, which lists every shard
   */
  static ShardReplicaListing of(
      List<NodeReplicas> nodes, NodeReport ownReport, List<QuorumStatus> votes) {
    List<ClusterShard> shards = new ArrayList<>();
    for (ReplicaReport report : ownReport.replicasOrEmpty()) {
      String name = report.shard();
      QuorumStatus ofShard =
          votes.stream().filter(log -> log.shard().equals(name)).findFirst().orElse(null);
      shards.add(toClusterShard(name, nodes, ofShard));
    }
    return new ShardReplicaListing(shards);
  }

  private static ClusterShard toClusterShard(
      String name, List<NodeReplicas> nodes, @Nullable QuorumStatus votes) {
    String leader = null;
    ReplicaReport leaderReport = null;
    for (NodeReplicas node : nodes) {
      ReplicaReport replica = findReplica(node, name);
      if (replica != null
          && node.node().alive()
          && replica.role().equals(ReplicaRole.LEADER.word())
          && (leaderReport == null || replica.term() > leaderReport.term())) {
        leader = node.node().name();
        leaderReport = replica;
      }
    }
    List<ClusterReplica> replicas = new ArrayList<>();
    for (NodeReplicas node : nodes) {
      ReplicaReport replica = findReplica(node, name);
      if (replica != null) {
        replicas.add(toClusterReplica(node.node(), replica, leaderReport));
      }
    }
    return new ClusterShard(
        name, leader, replicas, votes == null ? null : votes.tolerableFailures(), members(votes));
  }

  private static List<ClusterMember> members(@Nullable QuorumStatus votes) {
    List<ClusterMember> members = new ArrayList<>();
    if (votes != null) {
      votes.voters().forEach(member -> members.add(toClusterMember(member, true)));
      votes.followers().forEach(member -> members.add(toClusterMember(member, false)));
    }
    return members;
  }

  private static ClusterMember toClusterMember(QuorumStatus.Member member, boolean votes) {
    String name = member.name().isEmpty() ? member.address() : member.name();
    return new ClusterMember(name, member.id(), votes, member.reachable());
  }

  private static @Nullable ReplicaReport findReplica(NodeReplicas node, String shard) {
    for (ReplicaReport replica : node.replicas()) {
      if (replica.shard().equals(shard)) {
        return replica;
      }
    }
    return null;
  }

  private static ClusterReplica toClusterReplica(
      ClusterNode node, ReplicaReport replica, @Nullable ReplicaReport leader) {
    return new ClusterReplica(
        node.name(),
        node.alive(),
        replica.role(),
        replica.term(),
        replica.appliedIndex(),
        replica.stateHash(),
        leader == null ? null : Math.max(0, leader.appliedIndex() - replica.appliedIndex()),
        replica.voter(),
        node.alive() ? replica.ready() : Boolean.FALSE,
        replica.behaviour(),
        replica.committedIndex(),
        replica.lastIndex(),
        replica.snapshotIndex(),
        replica.snapshotAgeMillis(),
        replica.queuedCommands(),
        replica.queuedBytes(),
        replica.entriesInFlight(),
        replica.fencedEvents());
  }

  List<String> shardsLedBy(String node) {
    return shards.stream()
        .filter(shard -> Objects.equals(shard.leader(), node))
        .map(ClusterShard::shard)
        .toList();
  }

  ClusterNode withLedShards(ClusterNode node) {
    return new ClusterNode(
        node.id(),
        node.name(),
        node.region(),
        node.zone(),
        node.address(),
        node.mayVote(),
        node.self(),
        node.alive(),
        node.silentMillis(),
        node.ready(),
        node.draining(),
        shardsLedBy(node.name()),
        node.clocks(),
        node.version(),
        node.behaviour(),
        node.upMillis(),
        node.clockTrusted(),
        node.diskFreeBytes(),
        node.diskSizeBytes(),
        node.watchers(),
        node.reason());
  }
}
