package io.seatkeeper.server.state.events;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.command.GroupState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.DeletedEvents;
import io.seatkeeper.replication.DeletedEvents.Name;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.state.purged.LatestOrders;
import io.seatkeeper.server.state.purged.PurgedEvents;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads current events, and deleted events in their final state, whose orders remain readable. Not
 * for event loops.
 */
public final class EventArchive {
  private final ShardRouter shards;
  private final PurgedEvents purgedEvents;
  private final EventDirectory events;

  public EventArchive(ShardRouter shards, EventDirectory events) {
    this.shards = shards;
    this.events = events;
    this.purgedEvents = new PurgedEvents(shards);
  }

  /** Extracts a value from an event. The orders may be read after it returns; the event may not. */
  @FunctionalInterface
  public interface Reader<T> {
    T read(EventView event, Supplier<Stream<OrderView>> orders);
  }

  /** An event that was deleted. */
  public sealed interface PastEvent {
    Name name();

    /** Returns null if the event no longer exists. */
    <T> @Nullable T read(Reader<T> reader);

    /** Its orders by reference. */
    Stream<OrderView> orders();

    @Nullable OrderView order(String reference);
  }

  /** A soft-deleted event, whose orders can still change. */
  private record SoftDeletedEvent(Shard shard, Name name) implements PastEvent {
    @Override
    public <T> @Nullable T read(Reader<T> reader) {
      return readUnpurged(shard, name.number(), reader);
    }

    @Override
    public Stream<OrderView> orders() {
      return shard.read(view -> view.orders(name.number())).stream();
    }

    @Override
    public @Nullable OrderView order(String reference) {
      return shard.read(view -> view.order(name.number(), reference));
    }
  }

  /** A purged event in its final state. */
  private record PurgedEvent(LatestOrders latest, DeletedEvents files, Name name)
      implements PastEvent {
    @Override
    public <T> T read(Reader<T> reader) {
      EventView event = files.readPart(name, 0).event(name.number());
      if (event == null) {
        throw new IllegalStateException("no archived state for event " + name.key());
      }
      return reader.read(event, this::orders);
    }

    @Override
    public Stream<OrderView> orders() {
      return new PurgedEvents.Stored(files, name)
          .orders()
          .map(order -> latest.update(name.number(), order));
    }

    @Override
    public @Nullable OrderView order(String reference) {
      for (int part = 0; part < files.partCount(name); part++) {
        OrderView order = files.readPart(name, part).order(name.number(), reference);
        if (order != null) {
          return latest.update(name.number(), order);
        }
      }
      return null;
    }
  }

  public Shard catalogue() {
    return shards.catalogue();
  }

  public Mode workspaceMode(String workspace) {
    return shards.catalogue().read(ShardView::workspaces).stream()
        .filter(other -> other.workspace().equals(workspace))
        .map(WorkspaceView::mode)
        .findFirst()
        .orElse(Mode.LIVE);
  }

  /** Returns a workspace's deleted events, by ascending number. */
  public List<PastEvent> listDeleted(String workspace) {
    return collectDeleted(
        name -> name.workspace().equals(workspace),
        deletedEvents -> deletedEvents.inWorkspace(workspace),
        Comparator.comparingInt(past -> past.name().number()));
  }

  /** The deleted events that had a key, the latest first. */
  public List<PastEvent> findDeleted(WorkspaceScope scope, String key) {
    return collectDeleted(
        name ->
            scope.includes(name.workspace())
                && EventDirectory.matchesName(key, name.key(), name.number()),
        deletedEvents -> deletedEvents.findByKey(EventDirectory.keyOf(key)),
        Comparator.comparing((PastEvent past) -> past.name().number(), byCreation()).reversed());
  }

  /**
   * Orders event numbers by age. After a move, a new event can have a lower number than an old one.
   */
  public Comparator<Integer> byCreation() {
    Map<Integer, Long> times = new HashMap<>();
    return Comparator.comparing(
            (Integer event) -> times.computeIfAbsent(event, this::createdWallMillis))
        .thenComparing(Comparator.naturalOrder());
  }

  private long createdWallMillis(int event) {
    Long createdMillis = readUnpurged(null, event, EventView::createdWallMillis);
    return createdMillis != null
        ? createdMillis
        : Objects.requireNonNullElse(readPurged(event, EventView::createdWallMillis), 0L);
  }

  private List<PastEvent> collectDeleted(
      Predicate<Name> filter,
      Function<DeletedEvents, List<Name>> purgedNames,
      Comparator<PastEvent> order) {
    Map<Integer, PastEvent> events = new HashMap<>();
    LatestOrders latest = new LatestOrders(shards);
    for (PurgedEvents.Stored event : purgedEvents.list(purgedNames)) {
      if (filter.test(event.name())) {
        events.put(event.name().number(), toPastEvent(event, latest));
      }
    }
    for (Shard shard : shards.eventShards()) {
      for (Name name : shard.read(EventArchive::softDeletedNames)) {
        if (filter.test(name)) {
          events.put(name.number(), new SoftDeletedEvent(shard, name));
        }
      }
    }
    return events.values().stream().sorted(order).toList();
  }

  private static List<Name> softDeletedNames(ShardView view) {
    return view.deletedEvents().stream()
        .filter(event -> view.group(event.group()).state() != GroupState.MOVED)
        .map(event -> new Name(event.workspace(), event.key(), event.event()))
        .toList();
  }

  /**
   * Reads the event with a key or, failing that, the latest deleted one that had it.
   *
   * @throws ProblemException if there is none in the credential's workspace
   */
  public <T> T read(String key, Credential credential, Reader<T> reader) {
    try {
      EventMetadata event = events.find(WorkspaceScope.of(credential), key);
      T result = readUnpurged(event.shard(), event.number(), reader);
      if (result == null) {
        throw Problems.eventUnknown(key).toException();
      }
      return result;
    } catch (ProblemException e) {
      for (PastEvent past : findDeleted(WorkspaceScope.of(credential), key)) {
        T result = past.read(reader);
        if (result != null) {
          return result;
        }
      }
      throw e;
    }
  }

  /**
   * Reads an event that is not purged; null if there is none.
   *
   * @param likelyShard the shard to try first, because each read waits for that shard's apply
   *     thread
   */
  public <T> @Nullable T readUnpurged(
      @Nullable Shard likelyShard, int event, Function<EventView, T> query) {
    Reader<T> reader = (view, _) -> query.apply(view);
    T result = likelyShard == null ? null : readUnpurged(likelyShard, event, reader);
    return result != null
        ? result
        : shards
            .shardsToSearch(event)
            .flatMap(shard -> Stream.ofNullable(readUnpurged(shard, event, reader)))
            .findFirst()
            .orElse(null);
  }

  private static <T> @Nullable T readUnpurged(Shard shard, int event, Reader<T> reader) {
    return shard.read(view -> {
      EventView eventView = view.event(event);
      return eventView == null ? null : reader.read(eventView, () -> view.orders(event).stream());
    });
  }

  /** Reads a purged event; null if nothing was retained of it. */
  public <T> @Nullable T readPurged(int event, Function<EventView, T> query) {
    PastEvent past = purgedEvent(event);
    return past == null ? null : past.read((view, _) -> query.apply(view));
  }

  /** The purged event that had a number; null when nothing was kept of it. */
  public @Nullable PastEvent purgedEvent(int event) {
    return purgedEvent(event, new LatestOrders(shards));
  }

  /** The same for a request that reads the orders of many events. */
  public @Nullable PastEvent purgedEvent(int event, LatestOrders latest) {
    return purgedEvents.find(event).map(record -> toPastEvent(record, latest)).orElse(null);
  }

  private static PastEvent toPastEvent(PurgedEvents.Stored event, LatestOrders latest) {
    return new PurgedEvent(latest, event.store(), event.name());
  }
}
