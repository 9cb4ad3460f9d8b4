package io.seatkeeper.server.events.deletion;

import static io.seatkeeper.server.requests.CellRouting.Fixed.PRIMARY;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;
import static io.seatkeeper.server.state.commands.CommandDispatcher.allowRejection;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.command.Command.RemoveChartVersion;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.accounting.receipts.ReceiptWordingArchive;
import io.seatkeeper.server.cellcalls.CellCall;
import io.seatkeeper.server.cellcalls.CellCall.Empty;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.ShardReads;
import io.seatkeeper.server.state.events.Workspaces;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Deletes the versions of a chart that nothing needs, which frees the limits on charts. */
public final class UnusedChartVersionsEndpoint {
  private static final Duration CATCH_UP = Duration.ofSeconds(5);

  private final ShardRouter shards;
  private final Cells cells;
  private final CommandDispatcher dispatcher;
  private final ReceiptWordingArchive wordingArchive;
  private final CellCall<Chart, Versions> findUsed;
  private final CellCall<Removal, Empty> removeCopies;

  @Json
  record Chart(String workspace, String key) {}

  @Json
  record Versions(Set<Integer> numbers) {}

  @Json
  record Removal(Chart chart, int newest, Set<Integer> used) {}

  public UnusedChartVersionsEndpoint(
      ShardRouter shards,
      CommandDispatcher dispatcher,
      ReceiptWordingArchive wordingArchive,
      Cells cells) {
    this.shards = shards;
    this.cells = cells;
    this.dispatcher = dispatcher;
    this.wordingArchive = wordingArchive;
    this.findUsed =
        cells.define(
            "used-chart-versions",
            Chart.class,
            Versions.class,
            chart -> new Versions(usedVersions(chart.workspace, chart.key)));
    this.removeCopies =
        cells.define("remove-chart-versions", Removal.class, Empty.class, this::removeCopies);
  }

  public Route route() {
    return Route.delete("/v1/charts/{chart}/unused-versions", WORKSPACE, SECRET)
        .routedTo(PRIMARY)
        .returning(204)
        .handle(this::delete);
  }

  private ApiResponse delete(Exchange exchange) throws InterruptedException {
    String workspace = exchange.credential().workspace();
    String chart = exchange.param("chart");
    ShardReads.catchUp(List.of(shards.catalogue()), CATCH_UP);
    ChartView newest = Workspaces.requireChart(shards.catalogue(), workspace, chart, 0);
    Removal removal = plan(newest);
    var _ = removeCopies.onAll(removal);
    // The originals come last. Another cell may have begun to use one meanwhile.
    removeFrom(shards.catalogue(), cells.hasEventsElsewhere() ? plan(newest) : removal);
    return CommandDispatcher.withCausalToken(
        ApiResponse.empty(204), shards.catalogue().status().token());
  }

  /** Fails unless every cell responds. */
  private Removal plan(ChartView newest) throws InterruptedException {
    Chart chart = new Chart(newest.workspace(), newest.chart());
    Set<Integer> usedVersions = new HashSet<>();
    findUsed.onAll(chart).forEach(versions -> usedVersions.addAll(versions.numbers));
    return new Removal(chart, newest.version(), usedVersions);
  }

  /** Each shard has its own copies of the primary catalogue's versions. */
  private Empty removeCopies(Removal removal) throws InterruptedException {
    for (Shard shard : shards.shards().reversed()) {
      if (!cells.keepsSharedData() || !shard.equals(shards.catalogue())) {
        removeFrom(shard, removal);
      }
    }
    return new Empty();
  }

  private void removeFrom(Shard shard, Removal removal) throws InterruptedException {
    Chart chart = removal.chart;
    for (ChartView version : shard.read(view -> view.chartVersions(chart.workspace, chart.key))) {
      if (version.version() < removal.newest && !removal.used.contains(version.version())) {
        remove(shard, new RemoveChartVersion(chart.workspace, chart.key, version.version()));
      }
    }
  }

  /**
   * Reads events before receipts: an event stores its receipts' chart version before it switches to
   * another.
   */
  private Set<Integer> usedVersions(String workspace, String chart) {
    ShardReads.catchUp(shards.eventShards(), CATCH_UP);
    Set<Integer> usedVersions = new HashSet<>();
    for (Shard shard : shards.eventShards()) {
      usedVersions.addAll(
          shard.<List<Integer>>read(view ->
              Stream.concat(view.events().stream(), view.deletedEvents().stream())
                  .filter(
                      event -> event.workspace().equals(workspace) && event.chart().equals(chart))
                  .map(EventView::chartVersion)
                  .toList()));
    }
    ShardReads.catchUp(List.of(shards.catalogue()), CATCH_UP);
    usedVersions.addAll(wordingArchive.chartVersionsInUse(workspace, chart));
    return usedVersions;
  }

  /** A version may have come into use, or have been removed by another request. */
  private void remove(Shard shard, RemoveChartVersion command) throws InterruptedException {
    if (allowRejection(() -> dispatcher.submit(shard, Request.unkeyed(command))).outcome()
            instanceof Rejected outcome
        && outcome.rejection() != Rejection.CHART_VERSION_IN_USE
        && outcome.rejection() != Rejection.CHART_UNKNOWN) {
      throw Problem.of(outcome).toException();
    }
  }
}
