package io.seatkeeper.server.cluster.status;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.requests.CellRouting.Fixed.LOCAL;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.CLUSTER;
import static io.seatkeeper.server.route.RouteScope.EVENT;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.avaje.jsonb.Json;
import io.seatkeeper.replication.cluster.ClusterAdminClient;
import io.seatkeeper.replication.cluster.ClusterParticipant;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cellcalls.CellCall;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.cluster.status.WarmUpControl.State;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.ResponseSchema;
import io.seatkeeper.server.metrics.MetricRegistry;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Starts the warm-up of all nodes, and reports its state. */
public final class WarmUpEndpoints {
  public static final String PATH = "/v1/cluster/warm-up";

  static final String SUBJECT = "warm-up";

  /** The amount of a report request that also starts the warm-up. */
  private static final int START = 1;

  private static final long DEADLINE_MILLIS = 2_000;

  private final @Nullable ClusterAdminClient peers;
  private final EventDirectory events;
  private final Cells cells;
  private final TimeSource time;
  private final CellCall<CellRequest, WarmUpStatus> cellCall;
  private volatile WarmUpControl local = WarmUpControl.NONE;

  @Json
  @ResponseSchema
  public record WarmUpStatus(
      @ApiDoc(
              "The first of these states that any node has: warming, waiting (for a pause between"
                  + " buyers), failed, idle, off, unknown, ready.")
          String state,
      @ApiDoc("The reachable nodes.") List<NodeWarmUp> nodes,
      @ApiDoc(
              value = "The cells that did not report. They count as unknown.",
              itemDescription = "A cell's name.")
          List<String> missingCells,
      @ApiDoc("For an event: the time until the warm-up for its next opening is due.")
          @Nullable Long startsInMillis) {}

  @Json
  @ResponseSchema
  public record NodeWarmUp(
      @ApiDoc("The node's name.") String node,
      @ApiDoc("Its state; unknown if it did not respond.") String state) {}

  @Json
  record CellRequest(boolean start) {}

  public WarmUpEndpoints(
      Node node, EventDirectory events, Cells cells, MetricRegistry metrics, TimeSource time) {
    this.peers = node.cluster().map(ClusterParticipant::adminClient).orElse(null);
    this.events = events;
    this.cells = cells;
    this.time = time;
    this.cellCall =
        cells.define(
            SUBJECT,
            CellRequest.class,
            WarmUpStatus.class,
            request -> summarise(nodesOfCell(request.start()), List.of(), null));
    metrics.gauge(
        "warm.up.ready",
        "1 when the node has finished warming up",
        () -> local.state() == State.READY ? 1 : 0);
  }

  public void attach(WarmUpControl control) {
    local = control;
  }

  public List<Route> routes() {
    return List.of(
        Route.get(PATH, CLUSTER, SECRET)
            .routedTo(LOCAL)
            .allowing(READER, BOX_OFFICE)
            .returning(200, WarmUpStatus.class)
            .handle(_ -> callAllCells(false)),
        Route.postUnkeyed(PATH, CLUSTER, SECRET)
            .routedTo(LOCAL)
            .returning(200, WarmUpStatus.class)
            .handle(_ -> callAllCells(true)),
        Route.read("/v1/events/{event}/warm-up", EVENT, SECRET)
            .allowing(READER, BOX_OFFICE)
            .returning(200, WarmUpStatus.class)
            .handle(this::readForEvent));
  }

  byte[] localReport(int amount) {
    return localState(amount == START).word().getBytes(UTF_8);
  }

  private State localState(boolean start) {
    if (start) {
      local.request();
    }
    return local.state();
  }

  private ApiResponse callAllCells(boolean start) throws InterruptedException {
    List<NodeWarmUp> nodes = new ArrayList<>(nodesOfCell(start));
    List<Cell> others = cells.directory().others();
    Map<Cell, WarmUpStatus> reports = cellCall.onReachable(others, new CellRequest(start));
    reports.values().forEach(report -> nodes.addAll(report.nodes()));
    List<String> missingCells =
        others.stream().filter(cell -> !reports.containsKey(cell)).map(Cell::name).toList();
    return ApiResponse.json(200, summarise(nodes, missingCells, null));
  }

  private ApiResponse readForEvent(Exchange exchange) {
    EventMetadata event = events.find(exchange);
    long now = time.millis();
    Long startsIn =
        event.shard().read(view -> SaleOpenings.of(view, event.number())).stream()
            .filter(opening -> opening > now)
            .map(opening -> Math.max(0, opening - SaleOpenings.WARM_UP_LEAD.toMillis() - now))
            .min(Comparator.naturalOrder())
            .orElse(null);
    return ApiResponse.json(200, summarise(nodesOfCell(false), List.of(), startsIn));
  }

  private List<NodeWarmUp> nodesOfCell(boolean start) {
    State ownState = localState(start);
    if (peers == null) {
      return List.of(new NodeWarmUp(ClusterState.STANDALONE_NAME, ownState.word()));
    }
    Map<String, byte[]> reports = peers.fetchReports(SUBJECT, start ? START : 0, DEADLINE_MILLIS);
    List<NodeWarmUp> nodes = new ArrayList<>();
    for (ClusterAdminClient.KnownNode node : peers.nodes()) {
      if (node.reachable()) {
        byte[] report = reports.getOrDefault(node.status().node(), new byte[0]);
        State state = node.self() ? ownState : State.fromWord(new String(report, UTF_8));
        nodes.add(new NodeWarmUp(node.status().name(), state.word()));
      }
    }
    return nodes;
  }

  private static WarmUpStatus summarise(
      List<NodeWarmUp> nodes, List<String> missingCells, @Nullable Long startsInMillis) {
    State state =
        Stream.concat(
                nodes.stream().map(node -> State.fromWord(node.state())),
                missingCells.stream().map(_ -> State.UNKNOWN))
            .min(Comparator.naturalOrder())
            .orElseThrow();
    return new WarmUpStatus(
        state.word(),
        nodes.stream().sorted(Comparator.comparing(NodeWarmUp::node)).toList(),
        missingCells,
        startsInMillis);
  }
}
