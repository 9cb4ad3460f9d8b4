package io.seatkeeper.server.cells;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.replication.placement.CellDirectory;
import io.seatkeeper.server.cellcalls.CellCall;
import io.seatkeeper.server.cellcalls.CellCall.Empty;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.placement.EventHomes;
import io.seatkeeper.server.state.placement.HomeAssignment;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Gives each new placement group a cell. The primary cell decides, so no key exists in two. */
public final class HomeAssigner implements HomeAssignment, CommandDispatcher.BeforeCommand {
  private final Cells cells;
  private final ShardRouter shards;
  private final EventHomes homes;
  private final GlobalDataReplicator replicator;
  private final CellCall<NewGroup, Assigned> assign;
  private final CellCall<Claim, Assigned> claim;
  private final CellCall<Empty, Load> load;

  @Json
  record Claim(String group, int cell) {}

  @Json
  record Assigned(int cell) {}

  /**
   * @param events those in memory
   */
  @Json
  record Load(int events, boolean retiring) {}

  HomeAssigner(Cells cells, ShardRouter shards, EventHomes homes, GlobalDataReplicator replicator) {
    this.cells = cells;
    this.shards = shards;
    this.homes = homes;
    this.replicator = replicator;
    this.assign = cells.define("assign", NewGroup.class, Assigned.class, this::assignInPrimary);
    this.claim =
        cells.define(
            "claim",
            Claim.class,
            Assigned.class,
            request -> place(request.group(), cells.numbered(request.cell)));
    this.load =
        cells.define(
            "load",
            Empty.class,
            Load.class,
            _ -> new Load(eventsIn(shards), cells.registry().operations().isRetiring()));
  }

  /** A cell's load: the number of its events in memory. */
  public static int eventsIn(ShardRouter shards) {
    return shards.eventShards().stream().mapToInt(shard -> shard.read(ShardView::eventCount)).sum();
  }

  @Override
  public int assign(NewGroup group) throws InterruptedException {
    return assign.onPrimary(group).cell;
  }

  @Override
  public void requireRegion(String region) {
    if (cells.isStandalone() || !cells.registry().regions().contains(region)) {
      throw Problems.invalidValue(
          "/region",
          cells.directory().isDivided()
              ? "The key's placement group already has its home in another region. Use another key,"
                  + " or omit the region."
              : "The cluster has no cell in that region. Omit the region.");
    }
  }

  @Override
  public @Nullable String localName() {
    return cells.directory().isEmpty() ? null : cells.directory().own().name();
  }

  /** A group that starts in this cell, such as that of a copied event, is claimed first. */
  @Override
  public @Nullable Rejected intercept(Shard shard, Command command) throws InterruptedException {
    CellDirectory directory = cells.directory();
    if (command instanceof Command.PlaceGroup place
        && claim.onPrimary(new Claim(place.group(), directory.self())).cell != directory.self()) {
      throw Cells.inAnotherCell(place.group());
    }
    return null;
  }

  private Assigned assignInPrimary(NewGroup request) throws InterruptedException {
    Integer home = homes.findLatest(request.group());
    // A group keeps its home, so a request that will fail must not choose one.
    if (home == null
        && shards
            .catalogue()
            .read(view ->
                view.chart(request.workspace(), request.chart(), request.chartVersion()) == null)) {
      throw Problem.of(Rejection.CHART_UNKNOWN, request.chart()).toException();
    }
    Cell cell = home == null ? leastLoaded(request.region()) : cells.numbered(home);
    if (cell.number() == Cell.PRIMARY) {
      return new Assigned(Cell.PRIMARY);
    }
    replicator.awaitPropagation(cell);
    return place(request.group(), cell);
  }

  private Assigned place(String group, Cell cell) {
    cells.registry().place(group, cell);
    Integer home = homes.findLatest(group);
    if (home == null) {
      throw Problem.of(Rejection.TOO_MUCH_STATE, "placement groups").toException();
    }
    return new Assigned(home);
  }

  private Cell leastLoaded(@Nullable String region) throws InterruptedException {
    List<Cell> activeCells = cells.directory().active();
    List<Cell> candidates =
        activeCells.stream()
            .filter(cell -> region == null || cell.regions().contains(region))
            .toList();
    if (candidates.isEmpty()) {
      throw Problems.invalidValue(
          "/region",
          "The cluster has no cell in that region. Use one of: "
              + String.join(", ", cells.directory().regions())
              + ".");
    }
    // A cell whose nodes are still joining would lose the event with one machine.
    Comparator<Map.Entry<Cell, Load>> sturdiestFirst =
        Comparator.comparingInt(
            entry -> -Math.min(ClusterConfig.VOTERS, entry.getKey().addresses().size()));
    Map<Cell, Load> loads = load.onReachable(candidates, new Empty());
    if (loads.size() == candidates.size() && loads.values().stream().allMatch(Load::retiring)) {
      throw Problems.invalidValue(
          "/region", "The cell in that region is being retired. Use another region.");
    }
    return loads.entrySet().stream()
        .filter(entry -> !entry.getValue().retiring)
        .min(
            // A cell that spans regions stores the event in the others too.
            Comparator.comparing((Map.Entry<Cell, Load> entry) ->
                    region != null && entry.getKey().regions().size() > 1)
                .thenComparing(sturdiestFirst)
                .thenComparingInt(entry -> entry.getValue().events))
        .orElseThrow(() -> Cells.unavailable(candidates.getFirst()).toException())
        .getKey();
  }
}
