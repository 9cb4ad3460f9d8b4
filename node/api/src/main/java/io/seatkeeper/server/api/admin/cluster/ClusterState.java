package io.seatkeeper.server.api.admin.cluster;

import io.avaje.json.JsonException;
import io.avaje.jsonb.JsonType;
import io.seatkeeper.replication.NodeBuildInfo;
import io.seatkeeper.replication.QuorumStatus;
import io.seatkeeper.replication.cluster.ClusterAdminClient;
import io.seatkeeper.replication.cluster.ClusterAdminClient.Seen;
import io.seatkeeper.replication.cluster.ClusterParticipant;
import io.seatkeeper.replication.cluster.PeerStatus;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.placement.FaultTolerance;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.admin.cluster.ClusterResponses.Clock;
import io.seatkeeper.server.api.admin.cluster.ClusterResponses.Cluster;
import io.seatkeeper.server.api.admin.cluster.ClusterResponses.ClusterNode;
import io.seatkeeper.server.api.admin.cluster.ClusterResponses.ClusterPlacement;
import io.seatkeeper.server.api.admin.cluster.ClusterResponses.PreferredRegion;
import io.seatkeeper.server.api.admin.cluster.NodeReport.ReplicaReport;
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
 * This node's view of the cluster. Requests a report from every node on demand, and keeps the last
 * report of unreachable nodes. Safe for concurrent use.
 */
final class ClusterState {
  static final String SUBJECT = "state";

  /** The placeholder name of a standalone node. */
  static final String ALONE = "node";

  private static final long DEADLINE_MILLIS = 800;
  private static final long FRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(300);
  private static final JsonType<NodeReport> REPORT = Json.lenient(NodeReport.class);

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
  record Known(ClusterNode node, List<ReplicaReport> replicas) {}

  /** Waits briefly for unresponsive nodes. The result is cached, so concurrent callers share it. */
  synchronized Cluster now() {
    long nowNanos = time.nanos();
    Cluster known = last;
    if (known == null || nowNanos - lastNanos > FRESH_NANOS) {
      known = look();
      last = known;
      lastNanos = time.nanos();
    }
    return known;
  }

  private Cluster look() {
    List<Known> nodes = new ArrayList<>();
    NodeReport own = reporter.report();
    ClusterAdminClient others = clusterAdminClient;
    if (others == null) {
      nodes.add(new Known(alone(own), own.all()));
    } else {
      Map<String, NodeReport> reports = ask(others);
      List<Seen> seen = others.nodes();
      lastReports.keySet().retainAll(seen.stream().map(each -> each.hello().node()).toList());
      lastReports.putAll(reports);
      for (Seen each : seen) {
        nodes.add(known(each, each.self() ? own : lastReports.get(each.hello().node())));
      }
      others.unheard().forEach(member -> nodes.add(new Known(unheard(member), List.of())));
      nodes.sort(Comparator.comparing(known -> known.node().name()));
    }
    List<QuorumStatus> votes = others == null ? List.of() : reporter.node().votes();
    ShardReplicaListing table = ShardReplicaListing.of(nodes, own, votes);
    List<ClusterNode> named = nodes.stream().map(each -> table.withLeads(each.node())).toList();
    String self =
        named.stream().filter(ClusterNode::self).findFirst().map(ClusterNode::name).orElse(ALONE);
    Node node = reporter.node();
    FaultTolerance tolerance =
        node.cluster().map(ClusterParticipant::faultTolerance).orElse(FaultTolerance.NONE);
    return new Cluster(
        self,
        others == null,
        time.instant().truncatedTo(ChronoUnit.MILLIS).toString(),
        named,
        table.shards(),
        new ClusterHealthChecks(named, table.shards(), nodes).all(tolerance),
        node.placement().map(each -> placement(tolerance, each.preferredRegions())).orElse(null));
  }

  private static ClusterPlacement placement(FaultTolerance tolerance, Map<String, String> regions) {
    return new ClusterPlacement(
        tolerance.current().word(),
        tolerance.attainable().word(),
        regions.entrySet().stream()
            .map(each -> new PreferredRegion(each.getKey(), each.getValue()))
            .toList());
  }

  private static Map<String, NodeReport> ask(ClusterAdminClient others) {
    Map<String, NodeReport> reports = new HashMap<>();
    others
        .reports(SUBJECT, 0, DEADLINE_MILLIS)
        .forEach(
            (node, report) -> {
              try {
                reports.put(node, REPORT.fromJson(report));
              } catch (JsonException | IllegalStateException e) {
                // An incompatible format from another build: show its peer status instead.
                reports.remove(node);
              }
            });
    return reports;
  }

  byte[] ownReport() {
    return REPORT.toJsonBytes(reporter.report());
  }

  private static ClusterNode alone(NodeReport own) {
    return node(
        new PeerStatus.Peer(ALONE, "", true), ALONE, "", new Seen(lone(), true, true, 0), own);
  }

  private static PeerStatus lone() {
    return new PeerStatus(
        ALONE, "", 0, 1, ALONE, "", "", true, false, 0, List.of(), List.of(), NodeBuildInfo.own());
  }

  private static Known known(Seen seen, @Nullable NodeReport report) {
    PeerStatus status = seen.hello();
    PeerStatus.Peer peer = new PeerStatus.Peer(status.node(), status.address(), status.votes());
    ClusterNode node = node(peer, status.name(), status.region(), seen, report);
    return new Known(
        node,
        report == null || report.all().isEmpty()
            ? status.groups().stream().map(ClusterState::replica).toList()
            : report.all());
  }

  private static ClusterNode node(
      PeerStatus.Peer peer, String name, String region, Seen seen, @Nullable NodeReport report) {
    String zone = seen.hello().locality().zone();
    NodeReport told = report == null ? NodeReport.NOTHING : report;
    boolean draining = Objects.requireNonNullElse(told.draining(), seen.hello().draining());
    return new ClusterNode(
        peer.id(),
        name,
        region,
        zone.isEmpty() ? null : zone,
        peer.address(),
        peer.voter(),
        seen.self(),
        seen.answers(),
        seen.silentMillis(),
        seen.answers() && Objects.requireNonNullElse(told.ready(), !draining),
        draining,
        List.of(),
        seen.hello().clocks().stream()
            .map(clock -> new Clock(clock.node(), clock.offsetMillis(), clock.errorMillis()))
            .toList(),
        told.version(),
        told.behaviour(),
        told.upMillis(),
        told.clockTrusted(),
        told.diskFreeBytes(),
        told.diskSizeBytes(),
        told.watchers(),
        seen.answers() ? told.reason() : null);
  }

  /** A member that has not responded since this process started. Only its address is known. */
  private static ClusterNode unheard(PeerStatus.Peer member) {
    long silentMillis = ManagementFactory.getRuntimeMXBean().getUptime();
    Seen seen = new Seen(lone(), false, false, silentMillis);
    return node(member, member.address(), "", seen, null);
  }

  /** The fallback for builds that send no reports. */
  private static ReplicaReport replica(PeerStatus.Log log) {
    return new ReplicaReport(
        log.group(),
        log.role(),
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
