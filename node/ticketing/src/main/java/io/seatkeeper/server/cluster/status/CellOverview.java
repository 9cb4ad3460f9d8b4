package io.seatkeeper.server.cluster.status;

import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.replication.placement.CellDirectory;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cellcalls.CellCall;
import io.seatkeeper.server.cellcalls.CellCall.Empty;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.cluster.status.ClusterResponses.CellNode;
import io.seatkeeper.server.cluster.status.ClusterResponses.CellStatus;
import io.seatkeeper.server.cluster.status.ClusterResponses.Cluster;
import io.seatkeeper.server.cluster.status.ClusterResponses.ClusterCell;
import io.seatkeeper.server.cluster.status.ClusterResponses.ClusterNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Adds the reports of all cells to this cell's status. Safe for concurrent use. */
final class CellOverview {
  /** Longer than a cell waits for a silent node, and shorter than the page waits for this one. */
  private static final long DEADLINE_MILLIS = 2_000;

  private static final long FRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final Cells cells;
  private final ClusterState state;
  private final TimeSource time;
  private final CellCall<Empty, CellStatus> call;
  private final Map<Integer, Fetch> fetches = new HashMap<>();

  private record Fetch(long beganNanos, CompletableFuture<Optional<CellStatus>> status) {}

  CellOverview(Cells cells, ClusterState state, TimeSource time) {
    this.cells = cells;
    this.state = state;
    this.time = time;
    this.call =
        cells.define("cell-status", Empty.class, CellStatus.class, _ -> statusOf(state.current()));
  }

  Cluster current() {
    CellDirectory directory = cells.directory();
    if (directory.others().isEmpty()) {
      return state.current();
    }
    Map<Cell, Fetch> others = new HashMap<>();
    directory.others().forEach(cell -> others.put(cell, fetch(cell)));
    Cluster cluster = state.current();
    List<ClusterCell> overview = new ArrayList<>();
    for (Cell cell : directory.all()) {
      Fetch fetch = others.get(cell);
      CellStatus status = fetch == null ? statusOf(cluster) : fetch.status.join().orElse(null);
      boolean reachable = cells.registry().channels().isReachable(cell);
      overview.add(
          new ClusterCell(
              cell.name(),
              cell.number() == Cell.PRIMARY,
              cell.number() == directory.self(),
              reachable,
              cell.regions(),
              cell.addresses().size(),
              reachable ? status : null));
    }
    return cluster.withCells(overview);
  }

  /** Concurrent callers share one call to each cell. */
  private synchronized Fetch fetch(Cell cell) {
    Fetch fetch = fetches.get(cell.number());
    if (fetch == null || (fetch.status.isDone() && time.nanos() - fetch.beganNanos > FRESH_NANOS)) {
      fetch =
          new Fetch(
              time.nanos(),
              CompletableFuture.supplyAsync(() -> request(cell), Thread::startVirtualThread)
                  .completeOnTimeout(Optional.empty(), DEADLINE_MILLIS, TimeUnit.MILLISECONDS));
      fetches.put(cell.number(), fetch);
    }
    return fetch;
  }

  private Optional<CellStatus> request(Cell cell) {
    try {
      return Optional.ofNullable(call.onReachable(List.of(cell), new Empty()).get(cell));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  private static CellStatus statusOf(Cluster cell) {
    return new CellStatus(
        cell.nodes().stream().map(CellOverview::summaryOf).toList(), cell.checks());
  }

  private static CellNode summaryOf(ClusterNode node) {
    return new CellNode(
        node.name(),
        node.region(),
        node.alive(),
        node.ready(),
        node.draining(),
        node.leads(),
        node.version(),
        node.behaviour());
  }
}
