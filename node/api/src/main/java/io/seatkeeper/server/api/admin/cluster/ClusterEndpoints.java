package io.seatkeeper.server.api.admin.cluster;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.CLUSTER;

import io.seatkeeper.replication.cluster.ClusterAdminClient;
import io.seatkeeper.replication.cluster.ClusterAdminClient.Seen;
import io.seatkeeper.replication.cluster.ClusterParticipant;
import io.seatkeeper.replication.cluster.PeerStatus;
import io.seatkeeper.replication.peer.PeerRefusedException;
import io.seatkeeper.replication.peer.PeerUnreachableException;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.admin.cluster.ClusterResponses.Alerts;
import io.seatkeeper.server.api.admin.cluster.ClusterResponses.Cluster;
import io.seatkeeper.server.api.admin.cluster.ClusterResponses.CommandSeries;
import io.seatkeeper.server.api.admin.cluster.ClusterResponses.Drain;
import io.seatkeeper.server.api.admin.cluster.ClusterResponses.Drained;
import io.seatkeeper.server.api.admin.cluster.ClusterResponses.Transfer;
import io.seatkeeper.server.api.admin.cluster.ClusterResponses.Transferred;
import io.seatkeeper.server.exchange.ApiResponse;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.metrics.CommandRates;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Endpoints of the operator page: cluster status, alerts, leadership transfer and drain. */
public final class ClusterEndpoints implements AutoCloseable {
  /** The report subject for a node's full view of the cluster. */
  public static final String WHOLE = "cluster";

  private static final Logger LOG = LoggerFactory.getLogger(ClusterEndpoints.class);
  private static final long SEEN_NANOS = Duration.ofSeconds(3).toNanos();
  private static final long LOOK_MILLIS = 50;

  private final TimeSource time;
  private final NodeReporter reporter;
  private final @Nullable ClusterAdminClient clusterAdminClient;
  private final AtomicBoolean aloneDrains;
  private final ClusterState state;
  private final ClusterCommandRates clusterCommandRates;
  private final Alertmanager alertmanager;

  /**
   * Creates the endpoints.
   *
   * @param alertmanager null if none is configured
   * @param aloneDrains whether a standalone node reports itself as not ready
   */
  public ClusterEndpoints(
      NodeReporter reporter,
      CommandRates rates,
      @Nullable URI alertmanager,
      AtomicBoolean aloneDrains,
      TimeSource time) {
    this.reporter = reporter;
    this.aloneDrains = aloneDrains;
    this.time = time;
    this.clusterAdminClient =
        reporter.node().cluster().map(ClusterParticipant::operator).orElse(null);
    this.state = new ClusterState(reporter, clusterAdminClient, time);
    this.clusterCommandRates = new ClusterCommandRates(rates, ownName(), clusterAdminClient);
    this.alertmanager = new Alertmanager(alertmanager, time);
    if (clusterAdminClient != null) {
      clusterAdminClient.onReport(this::report);
    }
  }

  private String ownName() {
    return clusterAdminClient == null
        ? ClusterState.ALONE
        : clusterAdminClient.nodes().stream()
            .filter(Seen::self)
            .map(seen -> seen.hello().name())
            .findFirst()
            .orElse(ClusterState.ALONE);
  }

  private byte[] report(String subject, int amount) {
    return switch (subject) {
      case WHOLE -> Json.type(Cluster.class).toJsonBytes(state.now());
      case ClusterState.SUBJECT -> state.ownReport();
      case ClusterCommandRates.SUBJECT -> clusterCommandRates.ownReport(amount);
      default -> throw new PeerRefusedException("This build does not report on " + subject + ".");
    };
  }

  public List<Route> routes() {
    return List.of(
        Route.get("/v1/cluster", CLUSTER, SECRET)
            .allowing(READER, BOX_OFFICE)
            .returning(200, Cluster.class)
            .handle(this::read),
        Route.get("/v1/cluster/series", CLUSTER, SECRET)
            .allowing(READER, BOX_OFFICE)
            .integerQuery("seconds")
            .returning(200, CommandSeries.class)
            .handle(this::readSeries),
        Route.get("/v1/cluster/alerts", CLUSTER, SECRET)
            .allowing(READER, BOX_OFFICE)
            .returning(200, Alerts.class)
            .handle(this::readAlerts),
        Route.postUnkeyed("/v1/cluster/shards/{shard}/transfer", CLUSTER, SECRET)
            .accepting(Transfer.class)
            .returning(200, Transferred.class)
            .handle(this::transfer),
        Route.put("/v1/cluster/nodes/{node}/drain", CLUSTER, SECRET)
            .accepting(Drain.class)
            .returning(200, Drained.class)
            .handle(this::drain));
  }

  private ApiResponse read(Exchange exchange) {
    return ApiResponse.json(200, state.now());
  }

  private ApiResponse readSeries(Exchange exchange) {
    int seconds = (int) exchange.query("seconds", 1, CommandRates.SECONDS, CommandRates.SECONDS);
    return ApiResponse.json(200, clusterCommandRates.of(seconds));
  }

  private ApiResponse readAlerts(Exchange exchange) {
    return ApiResponse.json(200, alertmanager.alerts());
  }

  private ApiResponse transfer(Exchange exchange) throws InterruptedException {
    String shard = exchange.param("shard");
    String to = exchange.body(Transfer.class).to();
    if (reporter.node().replicas().stream().noneMatch(each -> each.shard().equals(shard))) {
      throw Problem.of(
              ProblemCode.SHARD_UNKNOWN,
              "There is no shard " + shard + ". GET /v1/cluster lists them.")
          .thrown();
    }
    knownNode(to);
    LOG.info("An operator requested a leadership transfer of {} to {}", shard, to);
    if (clusterAdminClient != null) {
      carryOut(() -> clusterAdminClient.transfer(shard, to));
      await(nodes -> Objects.equals(leader(nodes, shard), to));
    }
    String leader = clusterAdminClient == null ? to : leader(clusterAdminClient.nodes(), shard);
    return ApiResponse.json(200, new Transferred(shard, leader));
  }

  private ApiResponse drain(Exchange exchange) throws InterruptedException {
    String name = exchange.param("node");
    boolean draining = exchange.body(Drain.class).draining();
    knownNode(name);
    LOG.info("An operator {} {}", draining ? "drains" : "stops draining", name);
    if (clusterAdminClient == null) {
      aloneDrains.set(draining);
    } else {
      carryOut(() -> clusterAdminClient.drain(name, draining));
      await(nodes -> !draining || leads(nodes, name).isEmpty());
    }
    List<String> leads =
        clusterAdminClient == null ? state.now().nodes().getFirst().leads() : leads(name);
    return ApiResponse.json(200, new Drained(name, draining, leads));
  }

  private void knownNode(String name) {
    boolean known =
        clusterAdminClient == null
            ? name.equals(ClusterState.ALONE)
            : clusterAdminClient.nodes().stream()
                .anyMatch(seen -> seen.hello().name().equals(name));
    if (!known) {
      throw Problem.of(
              ProblemCode.NODE_UNKNOWN,
              "There is no node " + name + ". GET /v1/cluster lists them.")
          .thrown();
    }
  }

  static void carryOut(Runnable order) {
    try {
      order.run();
    } catch (PeerRefusedException e) {
      throw Problem.of(ProblemCode.CLUSTER_REFUSED, String.valueOf(e.getMessage())).thrown();
    } catch (PeerUnreachableException e) {
      throw Problem.of(
              ProblemCode.OUTCOME_UNKNOWN,
              e.getMessage() + " Check the cluster's status before retrying.")
          .thrown();
    }
  }

  /** Waits briefly for a change to show in the peers' status, so that the response includes it. */
  private void await(Predicate<List<Seen>> done) throws InterruptedException {
    long deadlineNanos = time.nanos() + SEEN_NANOS;
    ClusterAdminClient sees = Objects.requireNonNull(clusterAdminClient);
    while (!done.test(sees.nodes()) && time.nanos() - deadlineNanos < 0) {
      time.sleep(Duration.ofMillis(LOOK_MILLIS));
    }
  }

  private List<String> leads(String name) {
    return leads(Objects.requireNonNull(clusterAdminClient).nodes(), name);
  }

  private static List<String> leads(List<Seen> nodes, String name) {
    return nodes.stream()
        .filter(seen -> seen.answers() && seen.hello().name().equals(name))
        .flatMap(seen -> seen.hello().groups().stream())
        .filter(PeerStatus.Log::leads)
        .map(PeerStatus.Log::group)
        .toList();
  }

  private static @Nullable String leader(List<Seen> nodes, String shard) {
    String leader = null;
    long term = -1;
    for (Seen seen : nodes) {
      for (PeerStatus.Log log : seen.hello().groups()) {
        if (seen.answers() && log.group().equals(shard) && log.leads() && log.term() > term) {
          leader = seen.hello().name();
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
