package io.seatkeeper.server.state.events;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.command.GroupState;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.PlacementGroupView;
import io.seatkeeper.core.state.ShardPlacementView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.server.auth.PagePublicApiKey;
import io.seatkeeper.server.cellcalls.CellMove;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.Exchange;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds events by key within a {@link WorkspaceScope}. The events in memory are loaded at startup
 * and kept up to date; an event that is not cached, such as an archived one, is read on demand.
 */
public final class EventDirectory implements AutoCloseable {
  private static final Duration ARRIVAL_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration JUST_LEFT = Duration.ofMinutes(1);

  /** Never occurs in an event key. */
  private static final char DELETED_MARK = '~';

  private final ShardRouter shards;
  private final Predicate<Mode> pageSells;
  private final EventMetadataCache cache;

  /**
   * A directory of every shard's events.
   *
   * @param pageSells whether the built-in page sells in workspaces of a mode
   */
  public EventDirectory(ShardRouter shards, Predicate<Mode> pageSells) {
    this.shards = shards;
    this.pageSells = pageSells;
    this.cache = new EventMetadataCache(shards, this::load, this::loadResident);
  }

  /** Finds an event without blocking: a cache miss is loaded on another thread. */
  public CompletionStage<Optional<EventMetadata>> findAsync(WorkspaceScope scope, String key) {
    EventMetadata metadata = cache.getIfPresent(key);
    CompletionStage<Optional<EventMetadata>> lookup =
        metadata != null
            ? CompletableFuture.completedStage(Optional.of(metadata))
            : CompletableFuture.supplyAsync(
                () -> Optional.ofNullable(cache.tryLoad(key)), Thread::startVirtualThread);
    return lookup.thenApply(event -> event.filter(match -> scope.includes(match.workspace())));
  }

  /** The number of an event, 0 when none with that key is known here. Does not block. */
  public int numberOf(WorkspaceScope scope, String key) {
    EventMetadata event = findCached(scope, key);
    return event == null ? 0 : event.number();
  }

  /** Returns the event if it is cached. Does not block. */
  public @Nullable EventMetadata findCached(WorkspaceScope scope, String key) {
    EventMetadata event = cache.getIfPresent(key);
    return event != null && scope.includes(event.workspace()) ? event : null;
  }

  /** The event, or null when the scope has none; may block. */
  public @Nullable EventMetadata findOrNull(WorkspaceScope scope, String key) {
    EventMetadata event = cache.tryLoad(key);
    return event != null && scope.includes(event.workspace()) ? event : null;
  }

  /** Drops archived events from the cache, so that it does not grow with history. */
  public void evictArchived() {
    cache.evictArchived();
  }

  /** The event that a request's path names, in the request's scope; may block. */
  public EventMetadata find(Exchange exchange) {
    return find(WorkspaceScope.of(exchange), exchange.param("event"));
  }

  /**
   * Returns the event, loading it on a cache miss; may block.
   *
   * @throws io.seatkeeper.server.problem.ProblemException when the scope has none
   */
  public EventMetadata find(WorkspaceScope scope, String key) {
    return scope.requireInScope(cache.getOrLoad(key));
  }

  /** Gives a stranger the error of an unknown event if the key is a draft's; may block. */
  public void rejectDraft(String key) {
    EventMetadata event = cache.tryLoad(key);
    if (event != null && event.isDraftNow()) {
      throw Problems.eventUnknown(key).toException();
    }
  }

  /** The event is in another cell now, so the request must be routed again. */
  public static final class DepartedException extends ProblemException {
    DepartedException(String group) {
      super(Problem.of(Rejection.GROUP_MOVED, group));
    }
  }

  /**
   * The error for a group in another cell. A request may have been routed here just before it left.
   */
  public ProblemException inAnotherCell(String group) {
    boolean justLeft =
        shards
            .catalogue()
            .read(view -> {
              StoredDocument move = CellMove.documentOf(view, group);
              return move != null
                  && view.wallMillis() - move.storedWallMillis() < JUST_LEFT.toMillis();
            });
    return justLeft ? new DepartedException(group) : Cells.inAnotherCell(group);
  }

  /** Whether this cell's catalogue places an event's group in another cell; may block. */
  public boolean isInAnotherCell(String key) {
    return Cell.ofPlacement(placementOf(groupOf(key))).isPresent();
  }

  private EventMetadata load(String key) {
    // Such a group may still have a frozen copy here.
    if (isInAnotherCell(key)) {
      throw inAnotherCell(groupOf(key));
    }
    EventMetadata metadata = readFromOwningShard(key);
    if (metadata == null) {
      // Even with nothing to wait for, the group may have arrived since the first read.
      awaitGroupArrival(groupOf(key));
      metadata = readFromOwningShard(key);
    }
    if (metadata == null) {
      requireCaughtUp(groupOf(key));
      throw Problems.eventUnknown(key).toException();
    }
    return metadata;
  }

  /**
   * Returns the deleted events that had a key, latest first; may block. Each also has a unique
   * name, such as {@code gala~17}.
   */
  public List<EventMetadata> findDeleted(WorkspaceScope scope, String name) {
    String key = keyOf(name);
    return shards.eventShards().stream()
        .flatMap(shard -> shard.read(view -> findDeleted(shard, view, key)).stream())
        .filter(event ->
            scope.includes(event.workspace()) && matchesName(name, event.key(), event.number()))
        .toList();
  }

  /** Returns a deleted event's unique name, which stays valid when its key is reused. */
  public static String nameOfDeleted(String key, int number) {
    return key + DELETED_MARK + number;
  }

  /** The key that a deleted event had, by either of its names. */
  public static String keyOf(String name) {
    int mark = name.indexOf(DELETED_MARK);
    return mark < 0 ? name : name.substring(0, mark);
  }

  /** Whether a name is a deleted event's key or its unique name. */
  public static boolean matchesName(String name, String key, int number) {
    return name.equals(key) || name.equals(nameOfDeleted(key, number));
  }

  private List<EventMetadata> findDeleted(Shard shard, ShardView view, String key) {
    return view.deletedEvents().stream()
        .filter(event -> event.key().equals(key))
        .filter(event -> view.group(event.group()).state() != GroupState.MOVED)
        .sorted(
            Comparator.comparingLong(EventView::createdWallMillis)
                .thenComparingInt(EventView::event)
                .reversed())
        .map(event -> toMetadata(shard, event, Workspaces.find(view, event.workspace())))
        .toList();
  }

  /**
   * The event with a key or, when there is none, the last that was deleted; may block.
   *
   * @throws io.seatkeeper.server.problem.ProblemException when there is neither
   */
  public EventMetadata findIncludingDeleted(WorkspaceScope scope, String name) {
    try {
      return find(scope, name);
    } catch (ProblemException e) {
      List<EventMetadata> deletedEvents =
          e.problem().status() == 404 ? findDeleted(scope, name) : List.of();
      if (deletedEvents.isEmpty()) {
        throw e;
      }
      return deletedEvents.getFirst();
    }
  }

  /**
   * Evicts the event and loads it from its current shard; may block.
   *
   * @throws io.seatkeeper.server.problem.ProblemException when there is none any more
   */
  public EventMetadata reload(EventMetadata event) {
    evict(event);
    return find(WorkspaceScope.of(event), event.key());
  }

  /** Whether a move has frozen the event, according to this node's replica. */
  public static boolean isFrozen(EventMetadata event) {
    return event.shard().read(view -> view.group(event.group()).state()) == GroupState.FROZEN;
  }

  /** Whether an event is soft-deleted. */
  public static boolean isDeleted(EventMetadata event) {
    return event.readOr(false, (_, view) -> view.deleted());
  }

  /** A node lacks events of a shard that is new to it, or had no leader when it started. */
  private void requireCaughtUp(String group) {
    ShardPlacementView placement = placementOf(group);
    if (Cell.ofPlacement(placement).isPresent()) {
      throw inAnotherCell(group);
    }
    Shard shard = placement == null ? null : shards.named(placement.shard());
    if (placement != null && (shard == null || !shard.hasCaughtUp())) {
      throw notCaughtUp();
    }
  }

  /** The error for an event whose shard this node cannot read yet. */
  public static ProblemException notCaughtUp() {
    return Problem.of(
            ProblemCode.NOT_CAUGHT_UP,
            "The node has not caught up with the event's shard. Retry shortly.")
        .toException();
  }

  private @Nullable EventMetadata readFromOwningShard(String key) {
    List<Shard> eventShards = shards.eventShards();
    Shard shard = eventShards.size() == 1 ? eventShards.getFirst() : shards.shardWithEvent(key);
    return shard == null ? null : shard.read(view -> read(shard, view, key));
  }

  /** Waits until this node has applied a group's arrival, if it has applied only its departure. */
  private void awaitGroupArrival(String group) {
    ShardPlacementView placement = placementOf(group);
    if (placement != null && awaitEpoch(placement.shard(), group, placement.epoch())) {
      return;
    }
    for (Shard shard : shards.eventShards()) {
      PlacementGroupView left = shard.read(view -> view.group(group));
      String target = left.toShard();
      if (left.state() == GroupState.MOVED
          && target != null
          && awaitEpoch(target, group, left.epoch())) {
        return;
      }
    }
  }

  private @Nullable ShardPlacementView placementOf(String group) {
    return shards.catalogue().read(view -> view.placement(group));
  }

  private boolean awaitEpoch(String shard, String group, long epoch) {
    Shard to = shards.named(shard);
    if (to != null && to.read(view -> view.group(group).epoch()) < epoch) {
      ShardReads.catchUp(List.of(to), ARRIVAL_TIMEOUT);
      return true;
    }
    return false;
  }

  /**
   * The event of a change; may block. A retry gets the first outcome, so it also finds an event
   * that was deleted since.
   */
  public EventMetadata findForChange(WorkspaceScope scope, String key, RequestKey request) {
    try {
      return find(scope, key);
    } catch (ProblemException e) {
      return findDeleted(scope, key).stream()
          .filter(event -> event.shard().read(view -> view.outcomeOf(request) != null))
          .findFirst()
          .orElseThrow(() -> e);
    }
  }

  /** Reloads all events. A new payment provider can change which ones the built-in page sells. */
  public void reloadAll() {
    cache.reloadAll();
  }

  public void evict(EventMetadata event) {
    cache.evict(event);
  }

  /** Returns an event key's placement group: the part before the first dot, or the whole key. */
  public static String groupOf(String key) {
    int dot = key.indexOf('.');
    return dot < 0 ? key : key.substring(0, dot);
  }

  @Override
  public void close() {
    cache.close();
  }

  private List<EventMetadata> loadResident(Shard shard) {
    return shard.read(view ->
        view.residentEvents().stream()
            .filter(event -> view.group(event.group()).state() == GroupState.ACTIVE)
            .map(event -> toMetadata(shard, event, Workspaces.find(view, event.workspace())))
            .toList());
  }

  private @Nullable EventMetadata read(Shard shard, ShardView view, String key) {
    EventView event = view.eventByKey(key);
    return event == null
        ? null
        : toMetadata(shard, event, Workspaces.find(view, event.workspace()));
  }

  private EventMetadata toMetadata(Shard shard, EventView event, WorkspaceView workspace) {
    return new EventMetadata(
        shard,
        event.event(),
        event.key(),
        event.workspace(),
        workspace.mode(),
        event.group(),
        event.chart(),
        event.chartVersion(),
        event.venue(),
        new LabelResolver(event.venue()),
        pageSells.test(workspace.mode())
            ? PagePublicApiKey.of(workspace.mode(), workspace.tokenSecret().toArray())
            : "",
        PagePublicApiKey.forQueuePage(workspace.mode(), workspace.tokenSecret().toArray()),
        event.room() != null && event.room().settings().on(),
        event.sale().isUnannounced());
  }
}
