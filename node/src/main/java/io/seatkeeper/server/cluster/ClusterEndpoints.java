package io.seatkeeper.server.cluster;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;

import io.seatkeeper.replication.cluster.ClusterLink;
import io.seatkeeper.replication.cluster.Hello;
import io.seatkeeper.replication.cluster.Operator;
import io.seatkeeper.replication.cluster.Operator.Seen;
import io.seatkeeper.replication.peer.PeerRefusedException;
import io.seatkeeper.replication.peer.PeerUnreachableException;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cluster.ClusterAnswers.Alerts;
import io.seatkeeper.server.cluster.ClusterAnswers.Cluster;
import io.seatkeeper.server.cluster.ClusterAnswers.CommandSeries;
import io.seatkeeper.server.cluster.ClusterAnswers.Drain;
import io.seatkeeper.server.cluster.ClusterAnswers.Drained;
import io.seatkeeper.server.cluster.ClusterAnswers.Transfer;
import io.seatkeeper.server.cluster.ClusterAnswers.Transferred;
import io.seatkeeper.server.exchange.Access;
import io.seatkeeper.server.exchange.Answer;
import io.seatkeeper.server.exchange.Endpoint;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.json.JsonBody;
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

/** The operator's page's routes: how the cluster is, what fires, transfer and drain. */
public final class ClusterEndpoints implements AutoCloseable {
  /** What a node reports that is asked for all that it knows of its cluster. */
  public static final String WHOLE = "cluster";

  private static final Logger LOG = LoggerFactory.getLogger(ClusterEndpoints.class);
  private static final JsonBody<Transfer> TRANSFER = JsonBody.of(Transfer.class);
  private static final JsonBody<Drain> DRAIN = JsonBody.of(Drain.class);
  private static final long SEEN_NANOS = Duration.ofSeconds(3).toNanos();
  private static final long LOOK_MILLIS = 50;

  private final TimeSource time;
  private final NodeReporter reporter;
  private final @Nullable Operator operator;
  private final AtomicBoolean aloneDrains;
  private final ClusterState state;
  private final ClusterSeries series;
  private final Alertmanager alertmanager;

  /**
   * The routes of a node.
   *
   * @param alertmanager where one is; null for nowhere
   * @param aloneDrains whether a node that is alone for good calls itself not ready
   */
  public ClusterEndpoints(
      NodeReporter reporter,
      CommandRates rates,
      @Nullable URI alertmanager,
      AtomicBoolean aloneDrains,
      TimeSource time) {
    this.time = time;
    this.reporter = reporter;
    this.operator = reporter.node().cluster().map(ClusterLink::operator).orElse(null);
    this.aloneDrains = aloneDrains;
    this.state = new ClusterState(reporter, operator, time);
    this.series = new ClusterSeries(rates, ownName(), operator);
    this.alertmanager = new Alertmanager(alertmanager, time);
    if (operator != null) {
      operator.onReport(this::report);
    }
  }

  private String ownName() {
    return operator == null
        ? ClusterState.ALONE
        : operator.nodes().stream()
            .filter(Seen::self)
            .map(seen -> seen.hello().name())
            .findFirst()
            .orElse(ClusterState.ALONE);
  }

  private byte[] report(String subject, int amount) {
    return switch (subject) {
      case WHOLE -> Json.type(Cluster.class).toJsonBytes(state.now());
      case ClusterState.SUBJECT -> state.ownReport();
      case ClusterSeries.SUBJECT -> series.ownReport(amount);
      default -> throw new PeerRefusedException("This build does not report on " + subject + ".");
    };
  }

  /** The routes; all ask for the secret key. */
  public List<Route> routes() {
    return List.of(
        Route.get("/v1/cluster", Access.SECRET, Endpoint.blocking(this::read))
            .allowing(READER, BOX_OFFICE),
        Route.get("/v1/cluster/series", Access.SECRET, Endpoint.blocking(this::readSeries))
            .allowing(READER, BOX_OFFICE)
            .taking("seconds"),
        Route.get("/v1/cluster/alerts", Access.SECRET, Endpoint.blocking(this::readAlerts))
            .allowing(READER, BOX_OFFICE),
        Route.ask(
            "/v1/cluster/shards/{shard}/transfer",
            Access.SECRET,
            Endpoint.blocking(this::transfer)),
        Route.put("/v1/cluster/nodes/{node}/drain", Access.SECRET, Endpoint.blocking(this::drain)));
  }

  private Answer read(Exchange exchange) {
    return Answer.json(200, Json.type(Cluster.class), state.now());
  }

  private Answer readSeries(Exchange exchange) {
    int seconds = (int) exchange.query("seconds", 1, CommandRates.SECONDS, CommandRates.SECONDS);
    return Answer.json(200, Json.type(CommandSeries.class), series.of(seconds));
  }

  private Answer readAlerts(Exchange exchange) {
    return Answer.json(200, Json.type(Alerts.class), alertmanager.alerts());
  }

  private Answer transfer(Exchange exchange) throws InterruptedException {
    String shard = exchange.param("shard");
    String to = exchange.body(TRANSFER).to();
    if (reporter.node().replicas().stream().noneMatch(each -> each.shard().equals(shard))) {
      throw Problem.of(
              ProblemCode.SHARD_UNKNOWN,
              "There is no shard " + shard + ". GET /v1/cluster lists them.")
          .thrown();
    }
    knownNode(to);
    LOG.info("An operator asks for the leadership of {} to go to {}", shard, to);
    if (operator != null) {
      carryOut(() -> operator.transfer(shard, to));
      await(nodes -> Objects.equals(leader(nodes, shard), to));
    }
    String leader = operator == null ? to : leader(operator.nodes(), shard);
    return Answer.json(200, Json.type(Transferred.class), new Transferred(shard, leader));
  }

  private Answer drain(Exchange exchange) throws InterruptedException {
    String name = exchange.param("node");
    boolean draining = exchange.body(DRAIN).draining();
    knownNode(name);
    LOG.info("An operator {} {}", draining ? "drains" : "ends the draining of", name);
    if (operator == null) {
      aloneDrains.set(draining);
    } else {
      carryOut(() -> operator.drain(name, draining));
      await(nodes -> !draining || leads(nodes, name).isEmpty());
    }
    List<String> leads = operator == null ? state.now().nodes().getFirst().leads() : leads(name);
    return Answer.json(200, Json.type(Drained.class), new Drained(name, draining, leads));
  }

  private void knownNode(String name) {
    boolean known =
        operator == null
            ? name.equals(ClusterState.ALONE)
            : operator.nodes().stream().anyMatch(seen -> seen.hello().name().equals(name));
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
              e.getMessage() + " Look at how the cluster is before asking again.")
          .thrown();
    }
  }

  /** What was done is heard of within a moment; who asks is to see it. */
  private void await(Predicate<List<Seen>> done) throws InterruptedException {
    long deadlineNanos = time.nanos() + SEEN_NANOS;
    Operator sees = Objects.requireNonNull(operator);
    while (!done.test(sees.nodes()) && time.nanos() - deadlineNanos < 0) {
      time.sleep(Duration.ofMillis(LOOK_MILLIS));
    }
  }

  private List<String> leads(String name) {
    return leads(Objects.requireNonNull(operator).nodes(), name);
  }

  private static List<String> leads(List<Seen> nodes, String name) {
    return nodes.stream()
        .filter(seen -> seen.answers() && seen.hello().name().equals(name))
        .flatMap(seen -> seen.hello().groups().stream())
        .filter(Hello.Log::leads)
        .map(Hello.Log::group)
        .toList();
  }

  private static @Nullable String leader(List<Seen> nodes, String shard) {
    String leader = null;
    long term = -1;
    for (Seen seen : nodes) {
      for (Hello.Log log : seen.hello().groups()) {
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
