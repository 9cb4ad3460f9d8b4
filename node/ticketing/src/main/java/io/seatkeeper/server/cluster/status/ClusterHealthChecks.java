package io.seatkeeper.server.cluster.status;

import io.seatkeeper.replication.QuorumStatus;
import io.seatkeeper.replication.placement.FaultTolerance;
import io.seatkeeper.server.cluster.status.ClusterResponses.Check;
import io.seatkeeper.server.cluster.status.ClusterResponses.ClusterMember;
import io.seatkeeper.server.cluster.status.ClusterResponses.ClusterNode;
import io.seatkeeper.server.cluster.status.ClusterResponses.ClusterReplica;
import io.seatkeeper.server.cluster.status.ClusterResponses.ClusterShard;
import io.seatkeeper.server.cluster.status.ClusterResponses.Severity;
import io.seatkeeper.server.cluster.status.ClusterState.NodeReplicas;
import io.seatkeeper.server.cluster.status.NodeReport.ReplicaReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Finds problems in a cluster from its nodes' reports alone. */
final class ClusterHealthChecks {
  static final long MAX_LAG_ENTRIES = 1_000;
  static final long LOW_DISK_BYTES = 1L << 30;
  static final long CRITICAL_DISK_BYTES = 256L << 20;
  static final int LOW_DISK_PERCENT = 5;

  private final List<ClusterNode> nodes;
  private final List<ClusterShard> shards;
  private final List<NodeReplicas> nodeReplicas;
  private final List<Check> findings = new ArrayList<>();

  ClusterHealthChecks(
      List<ClusterNode> nodes, List<ClusterShard> shards, List<NodeReplicas> nodeReplicas) {
    this.nodes = List.copyOf(nodes);
    this.shards = List.copyOf(shards);
    this.nodeReplicas = List.copyOf(nodeReplicas);
  }

  /** Returns the failed checks, the most severe first. */
  List<Check> runAll(FaultTolerance tolerance) {
    shards.forEach(this::checkShard);
    shardsAtRisk().forEach(this::addAtRisk);
    fencedEvents().forEach(this::addFenced);
    nodes.forEach(this::checkNode);
    if (tolerance.isReduced()) {
      addFinding(
          "fault-tolerance-reduced",
          Severity.WARNING,
          "cluster",
          "The cluster could survive the loss of any %s, but its voters have not been moved yet."
              .formatted(tolerance.attainable().apiName()));
    }
    findings.sort(Comparator.comparing(Check::severity));
    return List.copyOf(findings);
  }

  private void checkShard(ClusterShard shard) {
    String name = shard.shard();
    if (shard.leader() == null) {
      addFinding(
          "no-leader",
          Severity.CRITICAL,
          name,
          "There is no leader for "
              + name
              + ": it accepts no changes until a majority of its voters responds.");
    }
    Map<Long, ClusterReplica> byIndex = new HashMap<>();
    for (ClusterReplica replica : shard.replicas()) {
      if (!replica.heard()) {
        continue;
      }
      Long lag = replica.lagEntries();
      if (lag != null && lag > MAX_LAG_ENTRIES) {
        addFinding(
            "replica-lags",
            Severity.WARNING,
            replica.node(),
            String.format(
                Locale.ROOT, "%s is %,d entries behind on %s.", replica.node(), lag, name));
      }
      ClusterReplica twin = byIndex.putIfAbsent(replica.appliedIndex(), replica);
      if (twin != null && !twin.stateHash().equals(replica.stateHash())) {
        addFinding(
            "state-differs",
            Severity.CRITICAL,
            name,
            "%s and %s have diverging states of %s at index %d: one of them is wrong."
                .formatted(twin.node(), replica.node(), name, replica.appliedIndex()));
      }
    }
  }

  /** The shards that one more failure would stop, grouped by their missing voters. */
  private Map<String, List<String>> shardsAtRisk() {
    Map<String, List<String>> atRisk = new LinkedHashMap<>();
    for (ClusterShard shard : shards) {
      List<ClusterMember> voters = shard.members().stream().filter(ClusterMember::votes).toList();
      Integer left = shard.lossesLeft();
      boolean mayLoseOne = voters.size() >= QuorumStatus.VOTERS_THAT_SURVIVE_ONE;
      if (shard.leader() != null && left != null && left == 0 && mayLoseOne) {
        String missingVoters =
            voters.stream()
                .filter(voter -> !voter.heard())
                .map(ClusterMember::node)
                .collect(Collectors.joining(", "));
        atRisk.computeIfAbsent(missingVoters, _ -> new ArrayList<>()).add(shard.shard());
      }
    }
    return atRisk;
  }

  private void addAtRisk(String missingVoters, List<String> names) {
    addFinding(
        "no-loss-left",
        Severity.CRITICAL,
        missingVoters,
        "One more node failure will stop %s: voter %s is not responding."
            .formatted(String.join(", ", names), missingVoters));
  }

  private void checkNode(ClusterNode node) {
    String name = node.name();
    if (!node.alive()) {
      addFinding(
          "member-silent",
          Severity.WARNING,
          name,
          "%s has not responded for %s.".formatted(name, formatDuration(node.silentMillis())));
      return;
    }
    if (!node.ready() && !node.draining()) {
      String reason = node.reason();
      addFinding(
          "node-not-ready",
          Severity.WARNING,
          name,
          name + (reason == null ? " responds, but is not ready." : " is not ready. " + reason));
    }
    if (Boolean.FALSE.equals(node.clockTrusted())) {
      addFinding(
          "clock-not-trusted",
          Severity.WARNING,
          name,
          name + "'s wall clock disagrees with the majority: sales may open at the wrong time.");
    }
    checkDisk(node);
  }

  private void checkDisk(ClusterNode node) {
    Long freeBytes = node.diskFreeBytes();
    Long size = node.diskSizeBytes();
    if (freeBytes == null || size == null || size <= 0) {
      return;
    }
    boolean little = freeBytes < LOW_DISK_BYTES || freeBytes * 100 < size * LOW_DISK_PERCENT;
    if (little) {
      addFinding(
          "disk-nearly-full",
          freeBytes < CRITICAL_DISK_BYTES ? Severity.CRITICAL : Severity.WARNING,
          node.name(),
          String.format(
              Locale.ROOT,
              "%s has %,d MiB of %,d MiB left on its disk: the process exits when the disk is"
                  + " full.",
              node.name(),
              freeBytes >> 20,
              size >> 20));
    }
  }

  /** Maps each event that any live node reports as fenced to its shard. */
  private Map<String, String> fencedEvents() {
    Map<String, String> fenced = new LinkedHashMap<>();
    for (NodeReplicas replicas : nodeReplicas) {
      for (ReplicaReport replica : replicas.replicas()) {
        if (replicas.node().alive() && replica.fenced() != null) {
          replica.fenced().forEach(event -> fenced.put(event, replica.shard()));
        }
      }
    }
    return fenced;
  }

  private void addFenced(String event, String shard) {
    addFinding(
        "event-fenced",
        Severity.CRITICAL,
        event,
        "Event %s on %s is fenced: its state is inconsistent, so it has stopped selling."
            .formatted(event, shard));
  }

  private void addFinding(String check, Severity severity, String subject, String summary) {
    findings.add(new Check(check, severity, subject, summary));
  }

  private static String formatDuration(long millis) {
    Duration duration = Duration.ofMillis(millis);
    return duration.toMinutes() < 2 ? duration.toSeconds() + " s" : duration.toMinutes() + " min";
  }
}
