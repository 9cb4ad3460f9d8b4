package io.seatkeeper.replication;

import io.seatkeeper.core.command.GroupState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.PlacementGroupView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.placement.CellDirectory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A node's shards. The first stores the catalogue, and in a cluster founded with one shard also
 * events. Shards are appended while the node runs, so keep the router instead of its lists.
 */
public final class ShardRouter {
  private final int firstOfEvents;
  private final List<Consumer<Shard>> observers = new ArrayList<>();
  private volatile List<Shard> shards;
  private volatile CellDirectory cells = CellDirectory.NONE;

  /**
   * @param founding the sales logs that the cluster was founded with, the catalogue first
   */
  public ShardRouter(List<Shard> founding) {
    this.shards = List.copyOf(founding);
    this.firstOfEvents = founding.size() == 1 ? 0 : 1;
  }

  /** Every sales log, the catalogue first. */
  public List<Shard> shards() {
    return shards;
  }

  /** The shard that keeps workspaces, charts and where placement groups are. */
  public Shard catalogue() {
    return shards.getFirst();
  }

  /** The shards that keep events. Each keeps its position for ever. */
  public List<Shard> eventShards() {
    List<Shard> allShards = shards;
    return allShards.subList(firstOfEvents, allShards.size());
  }

  /** The cluster's cells. This router has the shards of one of them. Does not block. */
  public CellDirectory cells() {
    return cells;
  }

  public void setCells(CellDirectory directory) {
    cells = directory;
  }

  /** Appends a shard. Observers get it before any request can. */
  public synchronized void add(Shard shard) {
    observers.forEach(observer -> observer.accept(shard));
    shards = Stream.concat(shards.stream(), Stream.of(shard)).toList();
  }

  /** Calls an observer for every sales log, present and future. */
  public synchronized void onEveryShard(Consumer<Shard> observer) {
    shards.forEach(observer);
    observers.add(observer);
  }

  /** Opens a resource for every shard of events, present and future. */
  public synchronized <T> PerShard<T> attach(Function<Shard, T> opener, Consumer<T> close) {
    PerShard<T> resources = new PerShard<>(opener, close);
    eventShards().forEach(resources.observer);
    observers.add(resources.observer);
    return resources;
  }

  /** Subscribes a listener to every shard of events, present and future. */
  public Shard.Subscription subscribe(Function<Shard, ChangeListener> listeners) {
    return attach(shard -> shard.subscribe(listeners.apply(shard)), Shard.Subscription::close);
  }

  /** One resource for each shard of events. */
  public final class PerShard<T> implements Shard.Subscription {
    private final List<T> all = new CopyOnWriteArrayList<>();
    private final Consumer<Shard> observer;
    private final Consumer<T> close;

    private PerShard(Function<Shard, T> opener, Consumer<T> close) {
      this.observer = shard -> all.add(opener.apply(shard));
      this.close = close;
    }

    public List<T> all() {
      return Collections.unmodifiableList(all);
    }

    @Override
    public void close() {
      synchronized (ShardRouter.this) {
        observers.remove(observer);
      }
      all.forEach(close);
    }
  }

  /**
   * The shard that has an event, as far as this node knows; the active one where a move has left it
   * on two. Null when none has it, or only an outdated copy.
   */
  public @Nullable Shard shardWithEvent(String event) {
    return shardWithEvent(view -> view.eventByKey(event));
  }

  /** The same by the event's number, which also finds a deleted event. */
  public @Nullable Shard shardWithEvent(int event) {
    return shardWithEvent(view -> view.event(event));
  }

  private @Nullable Shard shardWithEvent(Function<ShardView, @Nullable EventView> event) {
    Shard owner = null;
    for (Shard shard : eventShards()) {
      PlacementGroupView group = shard.read(view -> groupOf(view, event.apply(view)));
      if (group == null) {
        continue;
      }
      if (group.state() == GroupState.ACTIVE) {
        return shard;
      }
      // The group may have arrived since its target was read, and may have lost the event there.
      Shard successor = successorOf(group);
      if (successor == null) {
        owner = shard;
      } else if (successor.read(view -> event.apply(view) != null)) {
        owner = successor;
      }
    }
    return owner;
  }

  /** Whether an event that a shard has listed exists: that shard's copy may be outdated. */
  public boolean hasEvent(String event) {
    return shardWithEvent(event) != null;
  }

  /** The shards in which to look for an event. A move leaves an outdated copy for a moment. */
  public Stream<Shard> shardsToSearch(int event) {
    return Stream.concat(Stream.ofNullable(shardWithEvent(event)), eventShards().stream());
  }

  /** The shards that have an event, as far as this node knows: two during a move. */
  public List<Shard> shardsWithEvent(String event) {
    return eventShards().stream()
        .filter(shard -> shard.read(view -> view.eventByKey(event) != null))
        .toList();
  }

  /** The groups of which a shard has only an outdated copy, which a move leaves for a moment. */
  public Set<String> groupsThatLeft(Shard shard) {
    return shard.read(ShardView::groups).stream()
        .filter(group -> successorOf(group) != null)
        .map(PlacementGroupView::group)
        .collect(Collectors.toSet());
  }

  /** The shard on which a frozen group has arrived, so that the frozen copy is outdated. */
  private @Nullable Shard successorOf(PlacementGroupView frozenGroup) {
    String target = frozenGroup.toShard();
    Shard to = frozenGroup.state() == GroupState.FROZEN && target != null ? named(target) : null;
    if (to == null) {
      return null;
    }
    PlacementGroupView targetGroup = to.read(view -> view.group(frozenGroup.group()));
    boolean arrived =
        switch (targetGroup.state()) {
          case ACTIVE -> targetGroup.epoch() >= frozenGroup.epoch();
          case FROZEN -> targetGroup.epoch() > frozenGroup.epoch();
          case MOVED -> false;
        };
    return arrived ? to : null;
  }

  /** Whether an event is on a shard and not frozen for a move. */
  public static boolean isActiveOn(Shard shard, String event) {
    PlacementGroupView group = shard.read(view -> groupOf(view, view.eventByKey(event)));
    return group != null && group.state() == GroupState.ACTIVE;
  }

  private static @Nullable PlacementGroupView groupOf(ShardView view, @Nullable EventView event) {
    return event == null ? null : view.group(event.group());
  }

  /** The shard with a name; null when there is none. */
  public @Nullable Shard named(String name) {
    for (Shard shard : shards) {
      if (shard.name().equals(name)) {
        return shard;
      }
    }
    return null;
  }
}
