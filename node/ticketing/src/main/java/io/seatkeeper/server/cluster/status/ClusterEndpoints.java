package io.seatkeeper.server.cluster.status;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.requests.CellRouting.Fixed.LOCAL;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.CLUSTER;

import io.seatkeeper.replication.cluster.ClusterAdminClient;
import io.seatkeeper.replication.cluster.ClusterAdminClient.KnownNode;
import io.seatkeeper.replication.cluster.ClusterParticipant;
import io.seatkeeper.replication.cluster.PeerStatus;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.peer.PeerUnreachableException;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.cluster.status.ClusterResponses.Alerts;
import io.seatkeeper.server.cluster.status.ClusterResponses.Cluster;
import io.seatkeeper.server.cluster.status.ClusterResponses.CommandSeries;
import io.seatkeeper.server.cluster.status.ClusterResponses.Drain;
import io.seatkeeper.server.cluster.status.ClusterResponses.Drained;
import io.seatkeeper.server.cluster.status.ClusterResponses.Transfer;
import io.seatkeeper.server.cluster.status.ClusterResponses.Transferred;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.metrics.CommandRates;
import io.seatkeeper.server.metrics.MetricRegistry;
import io.seatkeeper.server.payment.pacing.ProviderLimitExchange;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Endpoints of the operator page: cluster status, alerts, leadership transfer and drain. */
public final class ClusterEndpoints implements AutoCloseable {
  /** The report subject for a node's full view of the cluster. */
  public static final String CLUSTER_SUBJECT = "cluster";

  /** The report with the metrics by which {@code admin upgrade} judges a node. */
  public static final String REQUESTS_SUBJECT = "requests";

  private static final Logger LOG = LoggerFactory.getLogger(ClusterEndpoints.class);
  private static final long AWAIT_NANOS = Duration.ofSeconds(3).toNanos();
  private static final long POLL_MILLIS = 50;

  private final TimeSource time;
  private final MetricRegistry metricRegistry;
  private final WarmUpEndpoints warmUp;
  private final ProviderLimitExchange providerLimits;
  private final NodeReporter reporter;
  private final @Nullable ClusterAdminClient clusterAdminClient;
  private final AtomicBoolean standaloneDraining;
  private final ClusterState state;
  private final CellOverview overview;
  private final ClusterCommandRates clusterCommandRates;
  private final Alertmanager alertmanager;

  /**
   * Creates the endpoints.
   *
   * @param alertmanager null if none is configured
   * @param standaloneDraining whether a standalone node reports itself as not ready
   */
  public ClusterEndpoints(
      NodeReporter reporter,
      MetricRegistry metricRegistry,
      @Nullable URI alertmanager,
      AtomicBoolean standaloneDraining,
      TimeSource time,
      Cells cells,
      WarmUpEndpoints warmUp,
      ProviderLimitExchange providerLimits) {
    this.providerLimits = providerLimits;
    this.metricRegistry = metricRegistry;
    this.warmUp = warmUp;
    this.reporter = reporter;
    this.standaloneDraining = standaloneDraining;
    this.time = time;
    this.clusterAdminClient =
        reporter.node().cluster().map(ClusterParticipant::adminClient).orElse(null);
    this.state = new ClusterState(reporter, clusterAdminClient, time);
    this.overview = new CellOverview(cells, state, time);
    this.clusterCommandRates =
        new ClusterCommandRates(metricRegistry.commandRates(), ownName(), clusterAdminClient);
    this.alertmanager = new Alertmanager(alertmanager, time);
    if (clusterAdminClient != null) {
      clusterAdminClient.setReporter(this::reportForPeer);
    }
  }

  private String ownName() {
    return clusterAdminClient == null
        ? ClusterState.STANDALONE_NAME
        : clusterAdminClient.nodes().stream()
            .filter(KnownNode::self)
            .map(node -> node.status().name())
            .findFirst()
            .orElse(ClusterState.STANDALONE_NAME);
  }

  private byte[] reportForPeer(String subject, int amount) {
    return switch (subject) {
      case CLUSTER_SUBJECT -> Json.type(Cluster.class).toJsonBytes(state.current());
      case REQUESTS_SUBJECT -> requestMetrics();
      case WarmUpEndpoints.SUBJECT -> warmUp.localReport(amount);
      case ProviderLimitExchange.SUBJECT -> providerLimits.localReport();
      case ClusterState.SUBJECT -> state.localReport();
      case ClusterCommandRates.SUBJECT -> clusterCommandRates.localReport(amount);
      default -> throw new PeerRejectedException("This build does not report on " + subject + ".");
    };
  }

  private byte[] requestMetrics() {
    return metricRegistry
        .scrape()
        .lines()
        .filter(line ->
            line.startsWith("process_start_time_seconds")
                || line.startsWith("seatkeeper_http_requests_seconds_count"))
        .collect(Collectors.joining("\n"))
        .getBytes(StandardCharsets.UTF_8);
  }

  public List<Route> routes() {
    return List.of(
        Route.get("/v1/cluster", CLUSTER, SECRET)
            .routedTo(LOCAL)
            .allowing(READER, BOX_OFFICE)
            .returning(200, Cluster.class)
            .handle(this::readStatus),
        Route.get("/v1/cluster/series", CLUSTER, SECRET)
            .routedTo(LOCAL)
            .allowing(READER, BOX_OFFICE)
            .integerQuery("seconds")
            .returning(200, CommandSeries.class)
            .handle(this::readSeries),
        Route.get("/v1/cluster/alerts", CLUSTER, SECRET)
            .routedTo(LOCAL)
            .allowing(READER, BOX_OFFICE)
            .returning(200, Alerts.class)
            .handle(this::readAlerts),
        Route.postUnkeyed("/v1/cluster/shards/{shard}/transfer", CLUSTER, SECRET)
            .routedTo(LOCAL)
            .accepting(Transfer.class)
            .returning(200, Transferred.class)
            .handle(this::transferLeadership),
        Route.put("/v1/cluster/nodes/{node}/drain", CLUSTER, SECRET)
            .routedTo(LOCAL)
            .accepting(Drain.class)
            .returning(200, Drained.class)
            .handle(this::drain));
  }

  private ApiResponse readStatus(Exchange exchange) {
    return ApiResponse.json(200, overview.current());
  }

  private ApiResponse readSeries(Exchange exchange) {
    int seconds = (int) exchange.query("seconds", 1, CommandRates.SECONDS, CommandRates.SECONDS);
    return ApiResponse.json(200, clusterCommandRates.clusterSeries(seconds));
  }

  private ApiResponse readAlerts(Exchange exchange) {
    return ApiResponse.json(200, alertmanager.alerts());
  }

  private ApiResponse transferLeadership(Exchange exchange) throws InterruptedException {
    String shard = exchange.param("shard");
    String to = exchange.body(Transfer.class).to();
    if (reporter.node().replicaStatuses().stream()
        .noneMatch(status -> status.shard().equals(shard))) {
      throw Problem.of(
              ProblemCode.SHARD_UNKNOWN,
              "There is no shard " + shard + ". GET /v1/cluster lists them.")
          .toException();
    }
    requireKnownNode(to);
    LOG.info("An operator requested a leadership transfer of {} to {}", shard, to);
    if (clusterAdminClient != null) {
      runAdminCall(() -> clusterAdminClient.transferLeadership(shard, to));
      awaitPeerStatus(nodes -> Objects.equals(leaderOf(nodes, shard), to));
    }
    String leader = clusterAdminClient == null ? to : leaderOf(clusterAdminClient.nodes(), shard);
    return ApiResponse.json(200, new Transferred(shard, leader));
  }

  private ApiResponse drain(Exchange exchange) throws InterruptedException {
    String name = exchange.param("node");
    boolean draining = exchange.body(Drain.class).draining();
    requireKnownNode(name);
    LOG.info("An operator {} {}", draining ? "drains" : "stops draining", name);
    if (clusterAdminClient == null) {
      standaloneDraining.set(draining);
    } else {
      runAdminCall(() -> clusterAdminClient.drain(name, draining));
      awaitPeerStatus(nodes -> !draining || shardsLedBy(nodes, name).isEmpty());
    }
    List<String> leads =
        clusterAdminClient == null ? state.current().nodes().getFirst().leads() : shardsLedBy(name);
    return ApiResponse.json(200, new Drained(name, draining, leads));
  }

  private void requireKnownNode(String name) {
    boolean known =
        clusterAdminClient == null
            ? name.equals(ClusterState.STANDALONE_NAME)
            : clusterAdminClient.nodes().stream()
                .anyMatch(node -> node.status().name().equals(name));
    if (!known) {
      throw Problem.of(
              ProblemCode.NODE_UNKNOWN,
              "There is no node " + name + ". GET /v1/cluster lists them.")
          .toException();
    }
  }

  static void runAdminCall(Runnable call) {
    try {
      call.run();
    } catch (PeerRejectedException e) {
      throw Problem.of(ProblemCode.CLUSTER_REFUSED, String.valueOf(e.getMessage())).toException();
    } catch (PeerUnreachableException e) {
      throw Problem.of(
              ProblemCode.OUTCOME_UNKNOWN,
              e.getMessage() + " Check the cluster's status before retrying.")
          .toException();
    }
  }

  /** Waits briefly for a change to show in the peers' status, so that the response includes it. */
  private void awaitPeerStatus(Predicate<List<KnownNode>> condition) throws InterruptedException {
    long deadlineNanos = time.nanos() + AWAIT_NANOS;
    ClusterAdminClient client = Objects.requireNonNull(clusterAdminClient);
    while (!condition.test(client.nodes()) && time.nanos() - deadlineNanos < 0) {
      time.sleep(Duration.ofMillis(POLL_MILLIS));
    }
  }

  private List<String> shardsLedBy(String name) {
    return shardsLedBy(Objects.requireNonNull(clusterAdminClient).nodes(), name);
  }

  private static List<String> shardsLedBy(List<KnownNode> nodes, String name) {
    return nodes.stream()
        .filter(node -> node.reachable() && node.status().name().equals(name))
        .flatMap(node -> node.status().groups().stream())
        .filter(PeerStatus.Log::leads)
        .map(PeerStatus.Log::group)
        .toList();
  }

  private static @Nullable String leaderOf(List<KnownNode> nodes, String shard) {
    String leader = null;
    long term = -1;
    for (KnownNode node : nodes) {
      for (PeerStatus.Log log : node.status().groups()) {
        if (node.reachable() && log.group().equals(shard) && log.leads() && log.term() > term) {
          leader = node.status().name();
          term = log.term();
        }
      }
    }
    return leader;
  }

  @Override
  public void close() {
    alertmanager.close();
  }
}
