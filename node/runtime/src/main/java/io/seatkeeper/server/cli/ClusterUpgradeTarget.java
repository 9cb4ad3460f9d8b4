package io.seatkeeper.server.cli;

import io.seatkeeper.core.state.ShardPlacementView;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.cluster.PeerStatus;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.peer.PeerUnreachableException;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cluster.status.ClusterEndpoints;
import io.seatkeeper.server.upgrade.RequestCounts;
import io.seatkeeper.server.upgrade.UpgradeTarget;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * A running cluster as an upgrade target: queried through the operator's interfaces, with its
 * builds managed by a fleet.
 */
public final class ClusterUpgradeTarget implements UpgradeTarget {
  private static final int MIN_VOTERS = 3;
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final ClusterSetup operator;
  private final Map<String, URI> urls;
  private final Fleet fleet;
  private final HttpClient client = NodeReadiness.newHttpClient();

  /** The supervisor of the nodes, which controls the build that each runs. */
  interface Fleet {
    /** The build last assigned to a node, in the format of {@link #install}. */
    String assignedBuild(String node);

    /** Requests a graceful restart with a build, without waiting for it. */
    void install(String node, String build) throws IOException, InterruptedException;

    /** The reason that no build can be installed on a node now; empty if there is none. */
    String findProblem(String node);

    /** Returns an empty string if the output is unknown. */
    String lastOutput(String node);
  }

  /** Takes the HTTP URL of each node, by node name. */
  public ClusterUpgradeTarget(ClusterSetup operator, Map<String, URI> urls, Fleet fleet) {
    this.operator = operator;
    this.urls = new TreeMap<>(urls);
    this.fleet = fleet;
  }

  @Override
  public List<String> nodes() {
    return List.copyOf(urls.keySet());
  }

  @Override
  public String assignedBuild(String node) {
    return fleet.assignedBuild(node);
  }

  @Override
  public void install(String node, String build) throws IOException, InterruptedException {
    fleet.install(node, build);
  }

  @Override
  public String describeBuild(String build) {
    return new ProgramClasspath(build).displayName();
  }

  @Override
  public String lastOutput(String node) {
    return fleet.lastOutput(node);
  }

  @Override
  public String findProblem() throws InterruptedException {
    try {
      List<PeerStatus> statuses = operator.hellos();
      String problem = findNodeProblem(statuses);
      if (problem.isEmpty()) {
        problem = findLogProblem(statuses);
      }
      return problem.isEmpty() ? findGroupProblem() : problem;
    } catch (PeerUnreachableException | PeerRejectedException e) {
      return String.valueOf(e.getMessage());
    }
  }

  private String findNodeProblem(List<PeerStatus> statuses) throws InterruptedException {
    Set<String> silentNodes = new HashSet<>(urls.keySet());
    for (PeerStatus status : statuses) {
      if (!urls.containsKey(status.name())) {
        return status.name()
            + " is also a node of the cluster, but its URL was not given. Specify every node.";
      }
      silentNodes.remove(status.name());
      if (status.draining()) {
        return status.name() + " is drained: restart it, or run admin drain --end.";
      }
    }
    if (!silentNodes.isEmpty()) {
      return String.join(", ", silentNodes)
          + " does not respond to the other nodes: start it first."
          + (statuses.getFirst().cells().others().isEmpty()
              ? ""
              : " If it is in another cell, leave it out: cells are upgraded one at a time.");
    }
    for (String node : urls.keySet()) {
      String problem = fleet.findProblem(node);
      if (!problem.isEmpty()) {
        return problem;
      }
      NodeReadiness readiness = NodeReadiness.fetch(client, url(node));
      if (!readiness.isFullyReady()) {
        return node + " at " + urls.get(node) + " is not ready: " + notReadyReason(readiness);
      }
    }
    return "";
  }

  private static String notReadyReason(NodeReadiness readiness) {
    for (NodeReadiness.ShardHealth shard : readiness.shards()) {
      if (readiness.ready() && !shard.ready()) {
        return "it does not take part in " + shard.shard() + " yet.";
      }
    }
    return readiness.reason().isEmpty() ? "see its log for the reason." : readiness.reason();
  }

  private static String findLogProblem(List<PeerStatus> statuses) {
    Set<String> liveNodes = new HashSet<>();
    statuses.forEach(status -> liveNodes.add(status.node()));
    for (PeerStatus status : statuses) {
      for (PeerStatus.Log log : status.groups()) {
        List<String> voters =
            log.peers().stream().filter(PeerStatus.Peer::voter).map(PeerStatus.Peer::id).toList();
        if (voters.stream().filter(liveNodes::contains).count() < MIN_VOTERS) {
          return log.group()
              + " has fewer than three live voters: stopping one would stop sales. Join and start"
              + " another node.";
        }
        if (!liveNodes.containsAll(voters)) {
          return "A voter of " + log.group() + " is unreachable: start it, or wait for the repair.";
        }
        if (statuses.stream().filter(candidate -> leads(candidate, log.group())).count() != 1) {
          return log.group() + " has no leader just now: try again in a second.";
        }
      }
    }
    return "";
  }

  private String findGroupProblem() {
    for (ShardPlacementView placement : operator.placements()) {
      String target = placement.movingTo();
      if (target != null) {
        return "Group "
            + placement.group()
            + " is moving to "
            + target
            + ": try again when the move is complete (admin groups).";
      }
    }
    return "";
  }

  private static boolean leads(PeerStatus node, String group) {
    return node.groups().stream().anyMatch(log -> log.group().equals(group) && log.leads());
  }

  @Override
  public boolean isLeader(String node) {
    try {
      return operator.hellos().stream()
          .filter(status -> status.name().equals(node))
          .flatMap(status -> status.groups().stream())
          .anyMatch(PeerStatus.Log::leads);
    } catch (PeerUnreachableException | PeerRejectedException _) {
      return true;
    }
  }

  @Override
  public void drain(String node, boolean draining) throws IOException {
    try {
      operator.drain(node, draining);
    } catch (PeerUnreachableException | PeerRejectedException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  @Override
  public boolean isReady(String node) throws InterruptedException {
    return NodeReadiness.fetch(client, url(node)).isFullyReady();
  }

  @Override
  public Optional<RequestCounts> requestCounts(String node) throws InterruptedException {
    Optional<RequestCounts> counts = reportedCounts(node);
    return counts.isPresent() ? counts : scrapedCounts(node);
  }

  /** Asks at the peer port, because the HTTP port of a live node needs a key for metrics. */
  private Optional<RequestCounts> reportedCounts(String node) {
    try {
      return operator
          .fetchReport(
              operator.hellos().stream().filter(peer -> peer.name().equals(node)).toList(),
              ClusterEndpoints.REQUESTS_SUBJECT)
          .map(report -> RequestCounts.parse(new String(report, StandardCharsets.UTF_8)));
    } catch (PeerUnreachableException | PeerRejectedException _) {
      return Optional.empty();
    }
  }

  /** For the builds that an upgrade starts from, which lack that report and need no key. */
  private Optional<RequestCounts> scrapedCounts(String node) throws InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(url(node).resolve("/metrics")).timeout(TIMEOUT).build();
    try {
      HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
      return response.statusCode() == 200
          ? Optional.of(RequestCounts.parse(response.body()))
          : Optional.empty();
    } catch (IOException | NumberFormatException _) {
      return Optional.empty();
    }
  }

  private URI url(String node) {
    URI url = urls.get(node);
    if (url == null) {
      throw new IllegalArgumentException("there is no node " + node);
    }
    return url;
  }

  @Override
  public void sleep(long millis) throws InterruptedException {
    TimeSource.SYSTEM.sleep(Duration.ofMillis(millis));
  }

  @Override
  public long clockMillis() {
    return TimeSource.SYSTEM.nanos() / 1_000_000;
  }
}
