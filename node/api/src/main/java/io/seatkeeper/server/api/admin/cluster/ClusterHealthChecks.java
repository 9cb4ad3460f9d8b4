package io.seatkeeper.server.api.admin.cluster;

import io.seatkeeper.replication.QuorumStatus;
import io.seatkeeper.replication.placement.FaultTolerance;
import io.seatkeeper.server.api.admin.cluster.ClusterResponses.Check;
import io.seatkeeper.server.api.admin.cluster.ClusterResponses.ClusterMember;
import io.seatkeeper.server.api.admin.cluster.ClusterResponses.ClusterNode;
import io.seatkeeper.server.api.admin.cluster.ClusterResponses.ClusterReplica;
import io.seatkeeper.server.api.admin.cluster.ClusterResponses.ClusterShard;
import io.seatkeeper.server.api.admin.cluster.ClusterState.Known;
import io.seatkeeper.server.api.admin.cluster.NodeReport.ReplicaReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Finds problems in a cluster from its nodes' reports alone. */
final class ClusterHealthChecks {
  static final long LAGS_ENTRIES = 1_000;
  static final long LITTLE_DISK_BYTES = 1L << 30;
  static final long NO_DISK_BYTES = 256L << 20;
  static final int LITTLE_DISK_PERCENT = 5;

  private static final String CRITICAL = "critical";
  private static final String WARNING = "warning";

  private final List<ClusterNode> nodes;
  private final List<ClusterShard> shards;
  private final List<Known> known;
  private final List<Check> found = new ArrayList<>();

  ClusterHealthChecks(List<ClusterNode> nodes, List<ClusterShard> shards, List<Known> known) {
    this.nodes = List.copyOf(nodes);
    this.shards = List.copyOf(shards);
    this.known = List.copyOf(known);
  }

  /** Returns the failed checks, the most severe first. */
  List<Check> all(FaultTolerance tolerance) {
    shards.forEach(this::checkShard);
    atRisk().forEach(this::addAtRisk);
    fenced().forEach(this::addFenced);
    nodes.forEach(this::checkNode);
    if (tolerance.isReduced()) {
      add(
          "fault-tolerance-reduced",
          WARNING,
          "cluster",
          "The cluster could survive the loss of any %s, but its voters have not been moved yet."
              .formatted(tolerance.attainable().word()));
    }
    found.sort((one, other) -> one.severity().compareTo(other.severity()));
    return List.copyOf(found);
  }

  private void checkShard(ClusterShard shard) {
    String name = shard.shard();
    if (shard.leader() == null) {
      add(
          "no-leader",
          CRITICAL,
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
      if (lag != null && lag > LAGS_ENTRIES) {
        add(
            "replica-lags",
            WARNING,
            replica.node(),
            String.format(
                Locale.ROOT, "%s is %,d entries behind on %s.", replica.node(), lag, name));
      }
      ClusterReplica same = byIndex.putIfAbsent(replica.appliedIndex(), replica);
      if (same != null && !same.stateHash().equals(replica.stateHash())) {
        add(
            "state-differs",
            CRITICAL,
            name,
            "%s and %s have diverging states of %s at index %d: one of them is wrong."
                .formatted(same.node(), replica.node(), name, replica.appliedIndex()));
      }
    }
  }

  /** The shards that one more failure would stop, grouped by their missing voters. */
  private Map<String, List<String>> atRisk() {
    Map<String, List<String>> atRisk = new LinkedHashMap<>();
    for (ClusterShard shard : shards) {
      List<ClusterMember> voters = shard.members().stream().filter(ClusterMember::votes).toList();
      Integer left = shard.lossesLeft();
      boolean mayLoseOne = voters.size() >= QuorumStatus.VOTERS_THAT_SURVIVE_ONE;
      if (shard.leader() != null && left != null && left == 0 && mayLoseOne) {
        String missing =
            voters.stream()
                .filter(voter -> !voter.heard())
                .map(ClusterMember::node)
                .collect(Collectors.joining(", "));
        atRisk.computeIfAbsent(missing, _ -> new ArrayList<>()).add(shard.shard());
      }
    }
    return atRisk;
  }

  private void addAtRisk(String missing, List<String> names) {
    add(
        "no-loss-left",
        CRITICAL,
        missing,
        "One more node failure will stop %s: voter %s is not responding."
            .formatted(String.join(", ", names), missing));
  }

  private void checkNode(ClusterNode node) {
    String name = node.name();
    if (!node.alive()) {
      add(
          "member-silent",
          WARNING,
          name,
          "%s has not responded for %s.".formatted(name, span(node.silentMillis())));
      return;
    }
    if (!node.ready() && !node.draining()) {
      String reason = node.reason();
      add(
          "node-not-ready",
          WARNING,
          name,
          name + (reason == null ? " responds, but is not ready." : " is not ready. " + reason));
    }
    if (Boolean.FALSE.equals(node.clockTrusted())) {
      add(
          "clock-not-trusted",
          WARNING,
          name,
          name + "'s wall clock disagrees with the majority: sales may open at the wrong time.");
    }
    checkDisk(node);
  }

  private void checkDisk(ClusterNode node) {
    Long free = node.diskFreeBytes();
    Long size = node.diskSizeBytes();
    if (free == null || size == null || size <= 0) {
      return;
    }
    boolean little = free < LITTLE_DISK_BYTES || free * 100 < size * LITTLE_DISK_PERCENT;
    if (little) {
      add(
          "disk-nearly-full",
          free < NO_DISK_BYTES ? CRITICAL : WARNING,
          node.name(),
          String.format(
              Locale.ROOT,
              "%s has %,d MiB of %,d MiB left on its disk: the process exits when the disk is"
                  + " full.",
              node.name(),
              free >> 20,
              size >> 20));
    }
  }

  /** Maps each event that any live node reports as fenced to its shard. */
  private Map<String, String> fenced() {
    Map<String, String> fenced = new LinkedHashMap<>();
    for (Known each : known) {
      for (ReplicaReport replica : each.replicas()) {
        if (each.node().alive() && replica.fenced() != null) {
          replica.fenced().forEach(event -> fenced.put(event, replica.shard()));
        }
      }
    }
    return fenced;
  }

  private void addFenced(String event, String shard) {
    add(
        "event-fenced",
        CRITICAL,
        event,
        "Event %s on %s is fenced: its state is inconsistent, so it has stopped selling."
            .formatted(event, shard));
  }

  private void add(String check, String severity, String subject, String summary) {
    found.add(new Check(check, severity, subject, summary));
  }

  private static String span(long millis) {
    Duration duration = Duration.ofMillis(millis);
    return duration.toMinutes() < 2 ? duration.toSeconds() + " s" : duration.toMinutes() + " min";
  }
}
