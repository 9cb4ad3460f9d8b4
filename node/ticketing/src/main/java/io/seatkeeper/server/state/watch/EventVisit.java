package io.seatkeeper.server.state.watch;

import io.seatkeeper.core.command.GroupState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One call of a task for an event. Deadlines are wall times, and a visit may come early. */
public final class EventVisit {
  /** The deadline that has always passed. */
  public static final long NEXT_ROUND = 0;

  private final Shard shard;
  private final Summary event;
  private final Set<String> references;
  private final DeadlineQueue<Key> queue;

  /**
   * @param order a reference; null for the event itself
   */
  record Key(int event, @Nullable String order) {}

  record Summary(
      int number, String workspace, String key, String group, boolean archived, boolean frozen) {
    /** Null if the event is deleted, or not on this shard. */
    static @Nullable Summary of(ShardView view, int number) {
      EventView event = view.event(number);
      return event == null || event.deleted()
          ? null
          : new Summary(
              number,
              event.workspace(),
              event.key(),
              event.group(),
              event.archived(),
              view.group(event.group()).state() != GroupState.ACTIVE);
    }
  }

  EventVisit(Shard shard, Summary event, Set<String> references, DeadlineQueue<Key> queue) {
    this.shard = shard;
    this.event = event;
    this.references = references;
    this.queue = queue;
  }

  public Shard shard() {
    return shard;
  }

  public int number() {
    return event.number;
  }

  public String workspace() {
    return event.workspace;
  }

  public String key() {
    return event.key;
  }

  public String group() {
    return event.group;
  }

  public boolean isArchived() {
    return event.archived;
  }

  public EventMetadata findIn(EventDirectory events) {
    return events.find(WorkspaceScope.of(workspace()), key());
  }

  /** Tests the event under its shard's lock; false if it has just left. */
  public boolean matches(BiPredicate<ShardView, EventView> condition) {
    return shard.read(view -> {
      EventView current = view.event(number());
      return current != null && condition.test(view, current);
    });
  }

  public List<OrderView> allOrders() {
    return shard.read(view -> view.orders(number()));
  }

  /**
   * The orders that are due or have changed since the last visit. Incomplete unless the event was
   * followed.
   */
  public List<OrderView> changedOrders() {
    return findOrders(references);
  }

  /** Leaves out the orders that do not include the event. */
  public List<OrderView> findOrders(Collection<String> references) {
    return shard.read(view ->
        references.stream()
            .flatMap(reference -> Stream.ofNullable(view.order(number(), reference)))
            .toList());
  }

  /** Visits the event again by a time. Each visit must set its deadline anew. */
  public void repeatAt(long wallMillis) {
    queue.add(new Key(number(), null), wallMillis);
  }

  /** The same; {@link Instant#MAX} stands for never. */
  public void repeatAt(Instant time) {
    if (!time.equals(Instant.MAX)) {
      repeatAt(time.toEpochMilli());
    }
  }

  /** Reports an order as changed by a time. */
  public void repeatOrderAt(String reference, long wallMillis) {
    queue.add(new Key(number(), reference), wallMillis);
  }
}
