package io.seatkeeper.server.cli;

import io.seatkeeper.replication.NodeBuildInfo;
import io.seatkeeper.replication.QuorumStatus;
import io.seatkeeper.replication.QuorumStatus.Member;
import io.seatkeeper.replication.cluster.PeerStatus;
import io.seatkeeper.replication.placement.FailureDomain;
import io.seatkeeper.server.api.admin.cluster.ClusterResponses;
import io.seatkeeper.server.api.admin.cluster.ClusterResponses.Cluster;
import io.seatkeeper.server.api.admin.cluster.ClusterResponses.ClusterNode;
import io.seatkeeper.server.api.admin.cluster.ClusterResponses.ClusterReplica;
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
  static List<String> members(ObservedCluster cluster) {
    List<QuorumStatus> votes = cluster.votes();
    List<String> lines = new ArrayList<>();
    lines.add(member("NAME", "REGION", "ADDRESS", "VOTES", "CLOCK", "BUILD", "NODE", ""));
    PeerStatus first = cluster.nodes().getFirst();
    for (PeerStatus node : cluster.nodes()) {
      lines.add(
          member(
              node.name(),
              node.region(),
              node.address(),
              voting(node.node(), votes),
              clock(first, node),
              node.build().equals(NodeBuildInfo.UNSAID) ? "-" : node.build().version(),
              node.node(),
              node.draining() ? " draining" : ""));
    }
    for (Member member : cluster.silent()) {
      Optional<ClusterNode> word = cluster.word(member.id());
      lines.add(
          member(
              member.name().isEmpty() ? "?" : member.name(),
              word.map(ClusterNode::region).orElse(""),
              member.address(),
              voting(member.id(), votes),
              "",
              "-",
              member.id(),
              silence(word)));
    }
    lines.add("");
    lines.addAll(placement(cluster.known()));
    lines.addAll(losses(votes));
    return lines;
  }

  /** Zones have lines of their own, because scripts read the table by column. */
  private static List<String> placement(@Nullable Cluster known) {
    ClusterResponses.ClusterPlacement placement = known == null ? null : known.placement();
    if (known == null || placement == null) {
      return List.of();
    }
    Map<String, String> zones = new TreeMap<>();
    for (ClusterNode node : known.nodes()) {
      if (node.zone() != null) {
        zones.merge(node.zone() + " in " + node.region(), node.name(), (a, b) -> a + ", " + b);
      }
    }
    List<String> lines = new ArrayList<>();
    zones.forEach((zone, names) -> lines.add("Zone " + zone + ": " + names));
    for (ClusterResponses.PreferredRegion each : placement.preferredRegions()) {
      lines.add("Shard " + each.shard() + " prefers a leader in region " + each.region() + ".");
    }
    lines.add(
        placement.survives().equals(FailureDomain.NONE.word())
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

  private static String voting(String node, List<QuorumStatus> votes) {
    long voting =
        votes.stream()
            .filter(log -> log.voters().stream().anyMatch(voter -> voter.id().equals(node)))
            .count();
    return voting == 0 ? "no" : voting == votes.size() ? "yes" : voting + "/" + votes.size();
  }

  /** The node's clock offset, as measured by the first node. */
  private static String clock(PeerStatus first, PeerStatus node) {
    for (PeerStatus.Clock clock : first.clocks()) {
      if (clock.node().equals(node.name())) {
        return String.format(Locale.ROOT, "%+d +-%d ms", clock.offsetMillis(), clock.errorMillis());
      }
    }
    return "";
  }

  private static String silence(Optional<ClusterNode> word) {
    if (word.isEmpty()) {
      return " does not answer";
    }
    return word.get().alive()
        ? " is busy: it answers other nodes only"
        : " silent for " + word.get().silentMillis() / 1000 + " s";
  }

  /** Logs with the same fault tolerance share a line. */
  private static List<String> losses(List<QuorumStatus> votes) {
    Map<String, List<String>> sentences = new LinkedHashMap<>();
    for (QuorumStatus log : votes) {
      sentences.computeIfAbsent(sentence(log), _ -> new ArrayList<>()).add(log.shard());
    }
    return sentences.entrySet().stream()
        .map(each -> String.join(", ", each.getValue()) + ": " + each.getKey())
        .toList();
  }

  private static String sentence(QuorumStatus log) {
    int voters = log.voters().size();
    int heard = voters - log.missing().size();
    String answer = heard + " of " + voters + " voters answer.";
    if (heard <= voters / 2) {
      return "TAKES NO CHANGES: " + answer;
    }
    return switch (log.lossesLeft()) {
      case 0 ->
          voters < QuorumStatus.VOTERS_THAT_SURVIVE_ONE
              ? "stops when a voter is lost. Three voters survive that."
              : "STOPS WITH THE NEXT LOSS: " + answer;
      case 1 -> "sells on when one voter is lost.";
      default -> "sells on when " + log.lossesLeft() + " voters are lost.";
    };
  }

  /** Lists all replicas, with the last known status of unreachable ones. */
  static List<String> shards(ObservedCluster cluster) {
    List<String> lines = new ArrayList<>();
    lines.add(copy("SHARD", "NODE", "ROLE", "TERM", "INDEX", "STATE HASH", ""));
    for (QuorumStatus log : cluster.votes()) {
      for (PeerStatus node : cluster.nodes()) {
        for (PeerStatus.Log here : node.groups()) {
          if (here.group().equals(log.shard())) {
            lines.add(
                copy(
                    here.group(),
                    node.name(),
                    here.role(),
                    here.term(),
                    here.appliedIndex(),
                    String.format(Locale.ROOT, "%016x", here.stateHash()),
                    ""));
          }
        }
      }
      for (Member member : cluster.silent()) {
        if (log.voters().contains(member) || log.followers().contains(member)) {
          lines.add(silentCopy(cluster, log.shard(), member));
        }
      }
    }
    for (PeerStatus node : cluster.nodes()) {
      if (node.groups().isEmpty()) {
        lines.add(copy("-", node.name(), "starting", "-", "-", "-", ""));
      }
    }
    return lines;
  }

  private static String silentCopy(ObservedCluster cluster, String shard, Member member) {
    Optional<ClusterNode> word = cluster.word(member.id());
    Optional<ClusterReplica> last = word.flatMap(node -> cluster.copy(shard, node));
    return copy(
        shard,
        member.name().isEmpty() ? member.address() : member.name(),
        cluster.isFollowed(member.id(), shard) ? "leader" : "away",
        last.map(copy -> String.valueOf(copy.term())).orElse("-"),
        last.map(copy -> String.valueOf(copy.appliedIndex())).orElse("-"),
        last.map(ClusterReplica::stateHash).orElse("-"),
        silence(word));
  }

  private static String member(Object... columns) {
    return String.format(Locale.ROOT, "%-12s %-12s %-22s %-6s %-16s %-16s %s%s", columns);
  }

  private static String copy(Object... columns) {
    return String.format(Locale.ROOT, "%-8s %-12s %-10s %-7s %-12s %s%s", columns);
  }
}
