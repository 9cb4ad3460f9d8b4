package io.seatkeeper.server.state.placement;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ShardPlacementView;
import io.seatkeeper.core.workspace.PlacementGroupNameCheck;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cellcalls.CellCall;
import io.seatkeeper.server.cellcalls.CellMoves;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.ShardReads;
import io.seatkeeper.server.state.events.WorkspaceScope;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the cell of an event. A cell knows its own groups, and asks the primary cell once for each
 * of the others. A stored answer may be outdated by a move; the former home then passes requests
 * on.
 */
public final class EventHomes {
  private static final Duration CATCH_UP = Duration.ofSeconds(2);
  private static final Duration CACHED = Duration.ofSeconds(1);

  private final ShardRouter shards;
  private final TimeSource time;
  private final Cells cells;
  private final EventDirectory events;
  private final CellCall<Group, Home> lookup;

  private final Map<String, Cached> known = new ConcurrentHashMap<>();

  private record Cached(int cell, long untilNanos) {}

  @Json
  record Group(String name) {}

  /**
   * @param cell null if the group does not exist
   */
  @Json
  record Home(@Nullable Integer cell) {}

  public EventHomes(ShardRouter shards, Cells cells, EventDirectory events, TimeSource time) {
    this.time = time;
    this.shards = shards;
    this.cells = cells;
    this.events = events;
    this.lookup =
        cells.define("home", Group.class, Home.class, group -> new Home(findLatest(group.name)));
    cells.moves().addListener(move -> known.remove(move.group()));
  }

  /** The number of an event's cell, or null on a cache miss. Does not block. */
  public @Nullable Integer findCached(String event) {
    String group = groupOf(event);
    int self = cells.directory().self();
    boolean mayBeHere = cells.moves().isWritable(group);
    if (mayBeHere && events.findCached(WorkspaceScope.any(), event) != null) {
      return self;
    }
    Cached cacheEntry = known.get(group);
    return cacheEntry != null
            && time.nanos() - cacheEntry.untilNanos < 0
            && (mayBeHere || cacheEntry.cell != self)
        ? cacheEntry.cell
        : null;
  }

  /** Rejects a request for an event that is being handed over to another cell. Does not block. */
  public void requireNotPaused(String event) {
    if (isPaused(event)) {
      throw CellMoves.moving(groupOf(event));
    }
  }

  public boolean isPaused(String event) {
    return cells.moves().phaseOf(groupOf(event)).isPaused();
  }

  /**
   * Like {@link #findCommon}, for a request that another cell has sent: it may know of a later
   * move.
   */
  public int findForForwarded(List<String> keys) throws InterruptedException {
    if (findCommon(keys) != cells.directory().self()) {
      ShardReads.catchUp(List.of(shards.catalogue()), CATCH_UP);
    }
    return findCommon(keys);
  }

  /** Like {@link #findCommon} for one event, without blocking. */
  public CompletionStage<Integer> findAsync(String event) {
    Integer cachedHome = findCached(event);
    return cachedHome != null
        ? CompletableFuture.completedStage(cachedHome)
        : CompletableFuture.supplyAsync(
            () -> {
              try {
                return findCommon(List.of(event));
              } catch (InterruptedException e) {
                throw new CompletionException(e);
              }
            },
            Thread::startVirtualThread);
  }

  /**
   * The one cell of some events; this cell if none of them exists.
   *
   * @throws io.seatkeeper.server.problem.ProblemException if they are in several
   */
  public int findCommon(List<String> keys) throws InterruptedException {
    Integer commonHome = null;
    for (String group : keys.stream().map(EventHomes::groupOf).distinct().toList()) {
      Integer home = find(group);
      if (home == null) {
        break;
      }
      if (commonHome != null && !commonHome.equals(home)) {
        throw Cells.inAnotherCell(group);
      }
      commonHome = home;
    }
    return commonHome == null ? cells.directory().self() : commonHome;
  }

  /** The number of an event's cell; this cell's if the event is unknown. May block. */
  public int homeOf(String event) throws InterruptedException {
    return cells.hasEventsElsewhere() ? findCommon(List.of(event)) : cells.here();
  }

  /** Rejects a call for an event that has left this cell. */
  public void requireNotMoved(String event) {
    String group = EventDirectory.groupOf(event);
    Integer home = cells.hasEventsElsewhere() ? findStored(group) : null;
    if (home != null && home != cells.here()) {
      throw Problem.of(Rejection.GROUP_MOVED, group).toException();
    }
  }

  /**
   * Asks a group's home first, and all cells only if that lacks the answer, so that the usual
   * request does not depend on a third cell. With two cells there is no third, and both are asked.
   */
  public <Q extends Record, R extends Record> List<R> askHomeFirst(
      String group, CellCall<Q, R> call, Q request, Predicate<R> isAnswer)
      throws InterruptedException {
    if (cells.directory().active().size() > 2) {
      R response = call.on(findCommon(List.of(group)), request);
      if (isAnswer.test(response)) {
        return List.of(response);
      }
    }
    return call.onAll(request);
  }

  /** Whether an event's group exists in any cell, even if all its events were deleted. */
  public boolean hasHome(String event) throws InterruptedException {
    return find(groupOf(event)) != null;
  }

  private @Nullable Integer find(String group) throws InterruptedException {
    Integer home = findStored(group);
    if (home == null && PlacementGroupNameCheck.checkGroup(group) == null) {
      home = cells.directory().isPrimary() ? findLatest(group) : askPrimary(group);
    }
    if (home != null) {
      known.put(group, new Cached(home, time.nanos() + CACHED.toNanos()));
    }
    return home;
  }

  private @Nullable Integer askPrimary(String group) throws InterruptedException {
    Integer home = lookup.onPrimary(new Group(group)).cell;
    if (home != null && home != cells.directory().self()) {
      Cell cell = cells.numbered(home);
      var _ =
          shards
              .catalogue()
              .submit(Request.unkeyed(new Command.PlaceGroup(group, cell.placementName())));
    }
    return home;
  }

  /** A group's cell according to the catalogue's leader, or null if it knows none. */
  public @Nullable Integer findLatest(String group) {
    ShardReads.catchUp(List.of(shards.catalogue()), CATCH_UP);
    return findStored(group);
  }

  /** A group's cell according to this node's catalogue. */
  public @Nullable Integer findStored(String group) {
    ShardPlacementView placement = shards.catalogue().read(view -> view.placement(group));
    return placement == null ? null : Cell.ofPlacement(placement).orElse(cells.directory().self());
  }

  /** Whether another cell answers for an event. The primary cell does for unknown ones. */
  public boolean isInAnotherCell(String event) {
    return cells.directory().isDivided()
        && Objects.requireNonNullElse(findStored(groupOf(event)), Cell.PRIMARY)
            != cells.directory().self();
  }

  /** In the primary cell: rejects an operation that would overlook other cells' events. */
  public void requireUndivided(String operation) {
    for (Cell cell : cells.directory().all()) {
      if (shards.catalogue().read(view -> view.indexes().placementsOn(cell.placementName())) > 0) {
        throw Problem.of(
                ProblemCode.NOT_ACROSS_CELLS,
                operation
                    + " needs all events in the primary cell, but some are in the cell "
                    + cell.name()
                    + ". See docs/operators/cells.md.")
            .toException();
      }
    }
  }

  private static String groupOf(String event) {
    return EventDirectory.groupOf(EventDirectory.keyOf(event));
  }
}
