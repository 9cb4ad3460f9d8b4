package io.seatkeeper.server.cellcalls;

import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.cell.CellRegistry;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.replication.placement.CellDirectory;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The whole cluster, whereas a {@link ShardRouter} is one cell. Without cells, every call runs
 * directly on this node.
 */
public final class Cells {
  private final ShardRouter shards;
  private final CellMoves moves;
  private final TimeSource time;
  private final @Nullable CellRegistry registry;

  /**
   * @param registry null for a standalone node
   */
  public Cells(ShardRouter shards, @Nullable CellRegistry registry, TimeSource time) {
    this.time = time;
    this.shards = shards;
    this.registry = registry;
    this.moves = new CellMoves(shards, time);
  }

  /** The topology, which ordinary features may not use. Does not block. */
  public CellDirectory directory() {
    return shards.cells();
  }

  /** Whether this node's shards may lack some of the cluster's events. */
  public boolean hasEventsElsewhere() {
    return directory().isDivided();
  }

  /** Whether the data that all cells share is changed here, and not merely copied to here. */
  public boolean keepsSharedData() {
    return directory().isPrimary();
  }

  /** This cell's number, for {@link CellCall#on(int, Record)}. */
  public int here() {
    return directory().self();
  }

  /** The numbers of all cells; empty until a second one is added. */
  public List<Integer> numbers() {
    return directory().all().stream().map(Cell::number).toList();
  }

  /** The numbers of the other cells that may have events. */
  public List<Integer> otherHomes() {
    return directory().others().stream().filter(Cell::active).map(Cell::number).toList();
  }

  /** The regions that a new event can choose from; null if there is no choice of cells. */
  public @Nullable List<String> regions() {
    return hasEventsElsewhere() ? directory().regions() : null;
  }

  public Cell numbered(int number) {
    return directory()
        .find(number)
        .orElseThrow(() ->
            Problem.of(
                    ProblemCode.NOT_CAUGHT_UP,
                    "The event's cell was removed, or this node does not know it yet.")
                .toException());
  }

  public CellMoves moves() {
    return moves;
  }

  TimeSource time() {
    return time;
  }

  public boolean isStandalone() {
    return registry == null;
  }

  public CellRegistry registry() {
    return Objects.requireNonNull(registry, "a standalone node has no cells");
  }

  /**
   * Defines a call between cells, with JSON records for its request and response.
   *
   * @param name sent between nodes, so it never changes
   * @param handler must be idempotent
   */
  public <Q extends Record, R extends Record> CellCall<Q, R> define(
      String name, Class<Q> request, Class<R> response, CellCall.Handler<Q, R> handler) {
    CellCall<Q, R> call = new CellCall<>(this, name, request, response, handler);
    if (registry != null) {
      registry.channels().register(name, call::handle);
    }
    return call;
  }

  boolean isCatalogueLedHere() {
    return shards.catalogue().isLedHere();
  }

  public static Problem unavailable(Cell cell) {
    return Problem.of(
            ProblemCode.CELL_UNAVAILABLE,
            "The cell "
                + cell.name()
                + " cannot be reached. Retry later, with the same idempotency key.")
        .withObjects(List.of(cell.name()));
  }

  public static ProblemException inAnotherCell(String group) {
    return Problem.of(
            ProblemCode.NOT_ACROSS_CELLS,
            "The events of "
                + group
                + " are in another cell. This request can only combine events of one cell.")
        .toException();
  }
}
