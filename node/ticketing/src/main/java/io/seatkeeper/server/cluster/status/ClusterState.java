package io.seatkeeper.server.cluster.status;

import io.avaje.json.JsonException;
import io.avaje.jsonb.JsonType;
import io.seatkeeper.replication.NodeBuildInfo;
import io.seatkeeper.replication.QuorumStatus;
import io.seatkeeper.replication.cluster.ClusterAdminClient;
import io.seatkeeper.replication.cluster.ClusterAdminClient.KnownNode;
import io.seatkeeper.replication.cluster.ClusterParticipant;
import io.seatkeeper.replication.cluster.PeerStatus;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.placement.FaultTolerance;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cluster.status.ClusterResponses.Clock;
import io.seatkeeper.server.cluster.status.ClusterResponses.Cluster;
import io.seatkeeper.server.cluster.status.ClusterResponses.ClusterNode;
import io.seatkeeper.server.cluster.status.ClusterResponses.ClusterPlacement;
import io.seatkeeper.server.cluster.status.ClusterResponses.PreferredRegion;
import io.seatkeeper.server.cluster.status.NodeReport.ReplicaReport;
import io.seatkeeper.server.json.Json;
import java.lang.management.ManagementFactory;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * This node's view of its cell. Requests a report from every node on demand, and keeps the last
 * report of unreachable nodes. Safe for concurrent use.
 */
final class ClusterState {
  static final String SUBJECT = "state";

  /** The placeholder name of a standalone node. */
  static final String STANDALONE_NAME = "node";

  private static final long DEADLINE_MILLIS = 800;
  private static final long FRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(300);
  private static final JsonType<NodeReport> REPORT = Json.lenientType(NodeReport.class);

  private final TimeSource time;
  private final NodeReporter reporter;
  private final @Nullable ClusterAdminClient clusterAdminClient;
  private final Map<String, NodeReport> lastReports = new HashMap<>();
  private @Nullable Cluster last;
  private long lastNanos;

  /**
   * @param clusterAdminClient null on a standalone node
   */
  ClusterState(
      NodeReporter reporter, @Nullable ClusterAdminClient clusterAdminClient, TimeSource time) {
    this.reporter = reporter;
    this.clusterAdminClient = clusterAdminClient;
    this.time = time;
  }

  /** A node and its last reported replicas. */
  record NodeReplicas(ClusterNode node, List<ReplicaReport> replicas) {}

  /** Waits briefly for unresponsive nodes. The result is cached, so concurrent callers share it. */
  synchronized Cluster current() {
    long nowNanos = time.nanos();
    Cluster cluster = last;
    if (cluster == null || nowNanos - lastNanos > FRESH_NANOS) {
      cluster = collectStatus();
      last = cluster;
      lastNanos = time.nanos();
    }
    return cluster;
  }

  private Cluster collectStatus() {
    List<NodeReplicas> nodes = new ArrayList<>();
    NodeReport ownReport = reporter.report();
    ClusterAdminClient others = clusterAdminClient;
    if (others == null) {
      nodes.add(new NodeReplicas(standaloneNode(ownReport), ownReport.replicasOrEmpty()));
    } else {
      Map<String, NodeReport> reports = fetchReports(others);
      List<KnownNode> knownNodes = others.nodes();
      lastReports
          .keySet()
          .retainAll(knownNodes.stream().map(peer -> peer.status().node()).toList());
      lastReports.putAll(reports);
      for (KnownNode knownNode : knownNodes) {
        nodes.add(
            toNodeReplicas(
                knownNode,
                knownNode.self() ? ownReport : lastReports.get(knownNode.status().node())));
      }
      others
          .neverSeenMembers()
          .forEach(member -> nodes.add(new NodeReplicas(unreachedNode(member), List.of())));
      nodes.sort(Comparator.comparing(peer -> peer.node().name()));
    }
    List<QuorumStatus> votes = others == null ? List.of() : reporter.node().quorumStatuses();
    ShardReplicaListing table = ShardReplicaListing.of(nodes, ownReport, votes);
    List<ClusterNode> clusterNodes =
        nodes.stream().map(peer -> table.withLedShards(peer.node())).toList();
    String self =
        clusterNodes.stream()
            .filter(ClusterNode::self)
            .findFirst()
            .map(ClusterNode::name)
            .orElse(STANDALONE_NAME);
    Node node = reporter.node();
    FaultTolerance tolerance =
        node.cluster().map(ClusterParticipant::faultTolerance).orElse(FaultTolerance.NONE);
    return new Cluster(
        self,
        others == null,
        time.instant().truncatedTo(ChronoUnit.MILLIS).toString(),
        clusterNodes,
        table.shards(),
        new ClusterHealthChecks(clusterNodes, table.shards(), nodes).runAll(tolerance),
        node.placement()
            .map(nodePlacement -> placement(tolerance, nodePlacement.preferredRegions()))
            .orElse(null),
        null);
  }

  private static ClusterPlacement placement(FaultTolerance tolerance, Map<String, String> regions) {
    return new ClusterPlacement(
        tolerance.current().apiName(),
        tolerance.attainable().apiName(),
        regions.entrySet().stream()
            .map(entry -> new PreferredRegion(entry.getKey(), entry.getValue()))
            .toList());
  }

  private static Map<String, NodeReport> fetchReports(ClusterAdminClient others) {
    Map<String, NodeReport> reports = new HashMap<>();
    others
        .fetchReports(SUBJECT, 0, DEADLINE_MILLIS)
        .forEach((node, report) -> {
          try {
            reports.put(node, REPORT.fromJson(report));
          } catch (JsonException | IllegalStateException e) {
            // An incompatible format from another build: show its peer status instead.
            reports.remove(node);
          }
        });
    return reports;
  }

  byte[] localReport() {
    return REPORT.toJsonBytes(reporter.report());
  }

  private static ClusterNode standaloneNode(NodeReport ownReport) {
    return toClusterNode(
        new PeerStatus.Peer(STANDALONE_NAME, "", true),
        STANDALONE_NAME,
        "",
        new KnownNode(placeholderStatus(), true, true, 0),
        ownReport);
  }

  private static PeerStatus placeholderStatus() {
    return new PeerStatus(
        STANDALONE_NAME,
        "",
        0,
        1,
        STANDALONE_NAME,
        "",
        "",
        true,
        false,
        0,
        List.of(),
        List.of(),
        NodeBuildInfo.current());
  }

  private static NodeReplicas toNodeReplicas(KnownNode seen, @Nullable NodeReport report) {
    PeerStatus status = seen.status();
    PeerStatus.Peer peer = new PeerStatus.Peer(status.node(), status.address(), status.votes());
    ClusterNode node = toClusterNode(peer, status.name(), status.region(), seen, report);
    return new NodeReplicas(
        node,
        report == null || report.replicasOrEmpty().isEmpty()
            ? status.groups().stream().map(ClusterState::toReplicaReport).toList()
            : report.replicasOrEmpty());
  }

  private static ClusterNode toClusterNode(
      PeerStatus.Peer peer,
      String name,
      String region,
      KnownNode node,
      @Nullable NodeReport report) {
    String zone = node.status().locality().zone();
    NodeReport nodeReport = report == null ? NodeReport.EMPTY : report;
    boolean draining = Objects.requireNonNullElse(nodeReport.draining(), node.status().draining());
    return new ClusterNode(
        peer.id(),
        name,
        region,
        zone.isEmpty() ? null : zone,
        peer.address(),
        peer.voter(),
        node.self(),
        node.reachable(),
        node.silentMillis(),
        node.reachable() && Objects.requireNonNullElse(nodeReport.ready(), !draining),
        draining,
        List.of(),
        node.status().clocks().stream()
            .map(clock -> new Clock(clock.node(), clock.offsetMillis(), clock.errorMillis()))
            .toList(),
        nodeReport.version(),
        nodeReport.behaviour(),
        nodeReport.upMillis(),
        nodeReport.clockTrusted(),
        nodeReport.diskFreeBytes(),
        nodeReport.diskSizeBytes(),
        nodeReport.watchers(),
        node.reachable() ? nodeReport.reason() : null);
  }

  /** A member that has not responded since this process started. Only its address is known. */
  private static ClusterNode unreachedNode(PeerStatus.Peer member) {
    long silentMillis = ManagementFactory.getRuntimeMXBean().getUptime();
    KnownNode node = new KnownNode(placeholderStatus(), false, false, silentMillis);
    return toClusterNode(member, member.address(), "", node, null);
  }

  /** The fallback for builds that send no reports. */
  private static ReplicaReport toReplicaReport(PeerStatus.Log log) {
    return new ReplicaReport(
        log.group(),
        log.role().word(),
        log.term(),
        log.appliedIndex(),
        String.format("%016x", log.stateHash()),
        log.leader(),
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null);
  }
}
