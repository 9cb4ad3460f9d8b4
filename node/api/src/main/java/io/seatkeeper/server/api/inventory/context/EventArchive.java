package io.seatkeeper.server.api.inventory.context;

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
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads current events, and deleted events in their final state, whose orders remain readable. Not
 * for event loops.
 */
public final class EventArchive {
  private final ShardRouter shards;
  private final EventDirectory events;

  public EventArchive(ShardRouter shards, EventDirectory events) {
    this.shards = shards;
    this.events = events;
  }

  /** Extracts a value from an event. The orders may be read after it returns; the event may not. */
  @FunctionalInterface
  public interface Reader<T> {
    T read(EventView event, Supplier<Stream<OrderView>> orders);
  }

  /** An event that was deleted. */
  public sealed interface Past {
    Name name();

    /** Returns null if the event no longer exists. */
    <T> @Nullable T read(Reader<T> reader);

    /** Its orders by reference. */
    Stream<OrderView> orders();

    @Nullable OrderView order(String reference);
  }

  /** A soft-deleted event, whose orders can still change. */
  private record Deleted(Shard shard, Name name) implements Past {
    @Override
    public <T> @Nullable T read(Reader<T> reader) {
      return living(shard, name.number(), reader);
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
  private record Forgotten(DeletedEvents kept, Name name) implements Past {
    @Override
    public <T> T read(Reader<T> reader) {
      EventView event = kept.read(name, 0).event(name.number());
      if (event == null) {
        throw new IllegalStateException("no archived state for event " + name.key());
      }
      return reader.read(event, this::orders);
    }

    @Override
    public Stream<OrderView> orders() {
      return IntStream.range(0, kept.parts(name))
          .mapToObj(part -> kept.read(name, part))
          .flatMap(view -> view.orders(name.number()).stream());
    }

    @Override
    public @Nullable OrderView order(String reference) {
      for (int part = 0; part < kept.parts(name); part++) {
        OrderView order = kept.read(name, part).order(name.number(), reference);
        if (order != null) {
          return order;
        }
      }
      return null;
    }
  }

  public Mode mode(String workspace) {
    return shards.catalogue().read(ShardView::workspaces).stream()
        .filter(each -> each.workspace().equals(workspace))
        .map(WorkspaceView::mode)
        .findFirst()
        .orElse(Mode.LIVE);
  }

  /** Returns a workspace's deleted events, by ascending number. */
  public List<Past> of(String workspace) {
    return all(
        name -> name.workspace().equals(workspace),
        kept -> kept.of(workspace),
        Comparator.comparingInt(past -> past.name().number()));
  }

  /** The deleted events that had a key, the latest first. */
  public List<Past> named(WorkspaceScope scope, String key) {
    return all(
        name ->
            scope.includes(name.workspace())
                && EventDirectory.isNamed(key, name.key(), name.number()),
        kept -> kept.named(EventDirectory.keyOf(key)),
        Comparator.comparing((Past past) -> past.name().number(), byCreation()).reversed());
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
    Long created = living(null, event, EventView::createdWallMillis);
    return created != null
        ? created
        : Objects.requireNonNullElse(deleted(event, EventView::createdWallMillis), 0L);
  }

  private List<Past> all(
      Predicate<Name> wanted,
      Function<DeletedEvents, List<Name>> forgotten,
      Comparator<Past> order) {
    Map<Integer, Past> found = new HashMap<>();
    for (Shard shard : shards.ofEvents()) {
      DeletedEvents kept = shard.deletedEvents();
      for (Name name : forgotten.apply(kept)) {
        if (wanted.test(name)) {
          found.putIfAbsent(name.number(), new Forgotten(kept, name));
        }
      }
      for (Name name : shard.read(EventArchive::deleted)) {
        if (wanted.test(name)) {
          found.put(name.number(), new Deleted(shard, name));
        }
      }
    }
    return found.values().stream().sorted(order).toList();
  }

  private static List<Name> deleted(ShardView view) {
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
  public <T> T read(String key, Credential asking, Reader<T> reader) {
    try {
      EventMetadata event = events.find(WorkspaceScope.of(asking), key);
      T read = living(event.shard(), event.number(), reader);
      if (read == null) {
        throw Problems.eventUnknown(key).thrown();
      }
      return read;
    } catch (ProblemException e) {
      for (Past past : named(WorkspaceScope.of(asking), key)) {
        T read = past.read(reader);
        if (read != null) {
          return read;
        }
      }
      throw e;
    }
  }

  /**
   * Reads an event that is not purged; null if there is none.
   *
   * @param likely the shard to try first, because each read waits for that shard's apply thread
   */
  public <T> @Nullable T living(@Nullable Shard likely, int event, Function<EventView, T> wanted) {
    Reader<T> reader = (seen, _) -> wanted.apply(seen);
    T read = likely == null ? null : living(likely, event, reader);
    return read != null
        ? read
        : homeFirst(event)
            .flatMap(shard -> Stream.ofNullable(living(shard, event, reader)))
            .findFirst()
            .orElse(null);
  }

  /** The shards in which to look for an event. A move leaves an outdated copy for a moment. */
  public Stream<Shard> homeFirst(int event) {
    return Stream.concat(Stream.ofNullable(shards.having(event)), shards.ofEvents().stream());
  }

  private static <T> @Nullable T living(Shard shard, int event, Reader<T> reader) {
    return shard.read(
        view -> {
          EventView seen = view.event(event);
          return seen == null ? null : reader.read(seen, () -> view.orders(event).stream());
        });
  }

  /** Reads a purged event; null if nothing was retained of it. */
  public <T> @Nullable T deleted(int event, Function<EventView, T> wanted) {
    Past past = purged(event);
    return past == null ? null : past.read((seen, _) -> wanted.apply(seen));
  }

  /** The purged event that had a number; null when nothing was kept of it. */
  public @Nullable Past purged(int event) {
    for (Shard shard : shards.ofEvents()) {
      Name name = shard.deletedEvents().numbered(event);
      if (name != null) {
        return purged(shard, name);
      }
    }
    return null;
  }

  /** A purged event whose files a shard has. */
  public static Past purged(Shard shard, Name name) {
    return new Forgotten(shard.deletedEvents(), name);
  }

  /** Returns the current state of a deleted event's order, which may live on in another event. */
  public OrderView latest(OrderView order) {
    for (int event : order.events()) {
      for (Shard shard : homeFirst(event).toList()) {
        OrderView now = shard.read(view -> view.order(event, order.reference()));
        if (now != null) {
          return now;
        }
      }
    }
    return order;
  }
}
