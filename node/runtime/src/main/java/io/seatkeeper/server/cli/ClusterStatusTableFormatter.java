package io.seatkeeper.server.cli;

import io.seatkeeper.replication.QuorumStatus;
import io.seatkeeper.replication.QuorumStatus.Member;
import io.seatkeeper.replication.cluster.PeerStatus;
import io.seatkeeper.replication.placement.FailureDomain;
import io.seatkeeper.server.cluster.status.ClusterResponses;
import io.seatkeeper.server.cluster.status.ClusterResponses.Cluster;
import io.seatkeeper.server.cluster.status.ClusterResponses.ClusterNode;
import io.seatkeeper.server.cluster.status.ClusterResponses.ClusterReplica;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Formats the output of {@code admin members} and {@code admin shards}, line by line. */
final class ClusterStatusTableFormatter {
  private ClusterStatusTableFormatter() {}

  /** Lists all members, including unreachable ones, and the fault tolerance of each log. */
  static List<String> formatMembers(ObservedCluster cluster) {
    List<QuorumStatus> votes = cluster.quorums();
    List<String> lines = new ArrayList<>();
    lines.add(memberRow("NAME", "REGION", "ADDRESS", "VOTES", "CLOCK", "BUILD", "NODE", ""));
    PeerStatus first = cluster.nodes().getFirst();
    for (PeerStatus node : cluster.nodes()) {
      lines.add(
          memberRow(
              node.name(),
              node.region(),
              node.address(),
              formatVotes(node.node(), votes),
              formatClockOffset(first, node),
              node.build().version(),
              node.node(),
              node.draining() ? " draining" : ""));
    }
    for (Member member : cluster.unreachableMembers()) {
      Optional<ClusterNode> lastKnown = cluster.findNode(member.id());
      lines.add(
          memberRow(
              member.name().isEmpty() ? "?" : member.name(),
              lastKnown.map(ClusterNode::region).orElse(""),
              member.address(),
              formatVotes(member.id(), votes),
              "",
              "-",
              member.id(),
              unreachableNote(lastKnown)));
    }
    lines.add("");
    lines.addAll(formatPlacement(cluster.overview()));
    lines.addAll(formatFaultTolerance(votes));
    return lines;
  }

  /** Zones have lines of their own, because scripts read the table by column. */
  private static List<String> formatPlacement(@Nullable Cluster cluster) {
    ClusterResponses.ClusterPlacement placement = cluster == null ? null : cluster.placement();
    if (cluster == null || placement == null) {
      return List.of();
    }
    Map<String, String> zones = new TreeMap<>();
    for (ClusterNode node : cluster.nodes()) {
      if (node.zone() != null) {
        zones.merge(node.zone() + " in " + node.region(), node.name(), (a, b) -> a + ", " + b);
      }
    }
    List<String> lines = new ArrayList<>();
    zones.forEach((zone, names) -> lines.add("Zone " + zone + ": " + names));
    for (ClusterResponses.PreferredRegion entry : placement.preferredRegions()) {
      lines.add("Shard " + entry.shard() + " prefers a leader in region " + entry.region() + ".");
    }
    lines.add(
        placement.survives().equals(FailureDomain.NONE.apiName())
            ? "The loss of one node can stop sales."
            : "The cluster survives the loss of any " + placement.survives() + ".");
    if (!placement.couldSurvive().equals(placement.survives())) {
      lines.add(
          "It will tolerate a "
              + placement.couldSurvive()
              + " failure once its voters have moved.");
    }
    return lines;
  }

  private static String formatVotes(String node, List<QuorumStatus> votes) {
    long voting =
        votes.stream()
            .filter(log -> log.voters().stream().anyMatch(voter -> voter.id().equals(node)))
            .count();
    return voting == 0 ? "no" : voting == votes.size() ? "yes" : voting + "/" + votes.size();
  }

  /** The node's clock offset, as measured by the first node. */
  private static String formatClockOffset(PeerStatus first, PeerStatus node) {
    for (PeerStatus.Clock clock : first.clocks()) {
      if (clock.node().equals(node.name())) {
        return String.format(Locale.ROOT, "%+d +-%d ms", clock.offsetMillis(), clock.errorMillis());
      }
    }
    return "";
  }

  private static String unreachableNote(Optional<ClusterNode> lastKnown) {
    if (lastKnown.isEmpty()) {
      return " does not answer";
    }
    return lastKnown.get().alive()
        ? " is busy: it answers other nodes only"
        : " silent for " + lastKnown.get().silentMillis() / 1000 + " s";
  }

  /** Logs with the same fault tolerance share a line. */
  private static List<String> formatFaultTolerance(List<QuorumStatus> votes) {
    Map<String, List<String>> sentences = new LinkedHashMap<>();
    for (QuorumStatus log : votes) {
      sentences.computeIfAbsent(describeQuorum(log), _ -> new ArrayList<>()).add(log.shard());
    }
    return sentences.entrySet().stream()
        .map(entry -> String.join(", ", entry.getValue()) + ": " + entry.getKey())
        .toList();
  }

  private static String describeQuorum(QuorumStatus log) {
    int voters = log.voters().size();
    int responsiveCount = voters - log.missingVoters().size();
    String summary = responsiveCount + " of " + voters + " voters answer.";
    if (responsiveCount <= voters / 2) {
      return "TAKES NO CHANGES: " + summary;
    }
    return switch (log.tolerableFailures()) {
      case 0 ->
          voters < QuorumStatus.VOTERS_THAT_SURVIVE_ONE
              ? "stops when a voter is lost. Three voters survive that."
              : "STOPS WITH THE NEXT LOSS: " + summary;
      case 1 -> "sells on when one voter is lost.";
      default -> "sells on when " + log.tolerableFailures() + " voters are lost.";
    };
  }

  /** Lists all replicas, with the last known status of unreachable ones. */
  static List<String> formatShards(ObservedCluster cluster) {
    List<String> lines = new ArrayList<>();
    lines.add(replicaRow("SHARD", "NODE", "ROLE", "TERM", "INDEX", "STATE HASH", ""));
    for (QuorumStatus log : cluster.quorums()) {
      for (PeerStatus node : cluster.nodes()) {
        for (PeerStatus.Log nodeLog : node.groups()) {
          if (nodeLog.group().equals(log.shard())) {
            lines.add(
                replicaRow(
                    nodeLog.group(),
                    node.name(),
                    nodeLog.role().word(),
                    nodeLog.term(),
                    nodeLog.appliedIndex(),
                    String.format(Locale.ROOT, "%016x", nodeLog.stateHash()),
                    ""));
          }
        }
      }
      for (Member member : cluster.unreachableMembers()) {
        if (log.voters().contains(member) || log.followers().contains(member)) {
          lines.add(unreachableReplicaRow(cluster, log.shard(), member));
        }
      }
    }
    for (PeerStatus node : cluster.nodes()) {
      if (node.groups().isEmpty()) {
        lines.add(replicaRow("-", node.name(), "starting", "-", "-", "-", ""));
      }
    }
    return lines;
  }

  private static String unreachableReplicaRow(
      ObservedCluster cluster, String shard, Member member) {
    Optional<ClusterNode> lastKnown = cluster.findNode(member.id());
    Optional<ClusterReplica> last =
        lastKnown.flatMap(node -> cluster.lastKnownReplica(shard, node));
    return replicaRow(
        shard,
        member.name().isEmpty() ? member.address() : member.name(),
        cluster.hasFollowers(member.id(), shard) ? "leader" : "away",
        last.map(copy -> String.valueOf(copy.term())).orElse("-"),
        last.map(copy -> String.valueOf(copy.appliedIndex())).orElse("-"),
        last.map(ClusterReplica::stateHash).orElse("-"),
        unreachableNote(lastKnown));
  }

  private static String memberRow(Object... columns) {
    return String.format(Locale.ROOT, "%-12s %-12s %-22s %-6s %-16s %-16s %s%s", columns);
  }

  private static String replicaRow(Object... columns) {
    return String.format(Locale.ROOT, "%-8s %-12s %-10s %-7s %-12s %s%s", columns);
  }
}
