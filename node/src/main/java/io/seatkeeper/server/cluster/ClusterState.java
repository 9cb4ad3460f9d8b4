package io.seatkeeper.server.cluster;

import io.avaje.json.JsonException;
import io.avaje.jsonb.JsonType;
import io.seatkeeper.replication.Build;
import io.seatkeeper.replication.LogVotes;
import io.seatkeeper.replication.cluster.Hello;
import io.seatkeeper.replication.cluster.Operator;
import io.seatkeeper.replication.cluster.Operator.Seen;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cluster.ClusterAnswers.Clock;
import io.seatkeeper.server.cluster.ClusterAnswers.Cluster;
import io.seatkeeper.server.cluster.ClusterAnswers.ClusterNode;
import io.seatkeeper.server.cluster.NodeReport.ReplicaReport;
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
 * The cluster as this node sees it: asks every node for its report when somebody wants to know, and
 * remembers the last one of those that are gone. Safe for concurrent use.
 */
final class ClusterState {
  static final String SUBJECT = "state";

  /** The name of a node that is alone for good, which has none. */
  static final String ALONE = "node";

  private static final long DEADLINE_MILLIS = 800;
  private static final long FRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(300);
  private static final JsonType<NodeReport> REPORT = Json.lenient(NodeReport.class);

  private final TimeSource time;
  private final NodeReporter reporter;
  private final @Nullable Operator operator;
  private final Map<String, NodeReport> lastReports = new HashMap<>();
  private @Nullable Cluster last;
  private long lastNanos;

  /**
   * @param operator what this node knows of the others; null where it is alone for good
   */
  ClusterState(NodeReporter reporter, @Nullable Operator operator, TimeSource time) {
    this.time = time;
    this.reporter = reporter;
    this.operator = operator;
  }

  /** A node with what it said, or what is left of that. */
  record Known(ClusterNode node, List<ReplicaReport> replicas) {}

  /** How all is now. Waits a moment for who does not answer; many who look see the same. */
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
    Operator others = operator;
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
    List<LogVotes> votes = others == null ? List.of() : reporter.node().votes();
    ShardTable table = ShardTable.of(nodes, own, votes);
    List<ClusterNode> named = nodes.stream().map(each -> table.withLeads(each.node())).toList();
    String self =
        named.stream().filter(ClusterNode::self).findFirst().map(ClusterNode::name).orElse(ALONE);
    return new Cluster(
        self,
        others == null,
        time.instant().truncatedTo(ChronoUnit.MILLIS).toString(),
        named,
        table.shards(),
        new ClusterChecks(named, table.shards(), nodes).all());
  }

  private static Map<String, NodeReport> ask(Operator others) {
    Map<String, NodeReport> reports = new HashMap<>();
    others
        .reports(SUBJECT, 0, DEADLINE_MILLIS)
        .forEach(
            (node, report) -> {
              try {
                reports.put(node, REPORT.fromJson(report));
              } catch (JsonException | IllegalStateException e) {
                // Of a build that words it otherwise: what it says in its hello is shown.
                reports.remove(node);
              }
            });
    return reports;
  }

  byte[] ownReport() {
    return REPORT.toJsonBytes(reporter.report());
  }

  private static ClusterNode alone(NodeReport own) {
    return node(new Hello.Peer(ALONE, "", true), ALONE, "", new Seen(lone(), true, true, 0), own);
  }

  private static Hello lone() {
    return new Hello(
        ALONE, "", 0, 1, ALONE, "", "", true, false, 0, List.of(), List.of(), Build.own());
  }

  private static Known known(Seen seen, @Nullable NodeReport report) {
    Hello hello = seen.hello();
    Hello.Peer peer = new Hello.Peer(hello.node(), hello.address(), hello.votes());
    ClusterNode node = node(peer, hello.name(), hello.region(), seen, report);
    return new Known(
        node,
        report == null || report.all().isEmpty()
            ? hello.groups().stream().map(ClusterState::replica).toList()
            : report.all());
  }

  private static ClusterNode node(
      Hello.Peer peer, String name, String region, Seen seen, @Nullable NodeReport report) {
    NodeReport told = report == null ? NodeReport.NOTHING : report;
    boolean draining = Objects.requireNonNullElse(told.draining(), seen.hello().draining());
    return new ClusterNode(
        peer.id(),
        name,
        region,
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

  /** A member that has not answered since this process was started: only its address is known. */
  private static ClusterNode unheard(Hello.Peer member) {
    long silentMillis = ManagementFactory.getRuntimeMXBean().getUptime();
    Seen seen = new Seen(lone(), false, false, silentMillis);
    return node(member, member.address(), "", seen, null);
  }

  /** What a node of a build without reports says of its logs. */
  private static ReplicaReport replica(Hello.Log log) {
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
