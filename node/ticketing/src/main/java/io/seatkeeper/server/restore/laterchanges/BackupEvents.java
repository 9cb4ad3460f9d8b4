package io.seatkeeper.server.restore.laterchanges;

import io.seatkeeper.core.command.ArchiveCommand;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.state.Archive;
import io.seatkeeper.core.state.DeletedEvent;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.backup.BackupContents;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The events of a backup at one time by number, whichever shard has them; also purged ones. */
public final class BackupEvents {
  private final Map<Integer, LocatedEvent> events = new TreeMap<>();

  /**
   * An event and its location.
   *
   * @param shard the state that has it; for a purged event, one with only some of its orders
   * @param log the name of its shard; empty for a purged event
   */
  public record LocatedEvent(
      EventView event, ShardView shard, String log, Supplier<List<OrderView>> orders) {
    /** Whether the same event at another time is unchanged. Equal archives are not opened. */
    public boolean isSameAs(LocatedEvent other) {
      String name = ArchiveCommand.nameOfGroup(event.group());
      Archive archive = shard.indexes().archive(name);
      return (archive != null && archive.equals(other.shard.indexes().archive(name)))
          || event.version() == other.event.version();
    }
  }

  public BackupEvents(BackupContents contents) {
    for (DeletedEvent purgedEvent : contents.purged()) {
      ShardView view = SeatEngine.fromSnapshot(purgedEvent.partSnapshot(0)).view();
      EventView event = Objects.requireNonNull(view.event(purgedEvent.number()));
      events.put(purgedEvent.number(), new LocatedEvent(event, view, "", purgedEvent::orders));
    }
    contents.logs().forEach(this::addShard);
  }

  private void addShard(String log, ShardView shard) {
    for (List<EventView> views : List.of(shard.events(), shard.deletedEvents())) {
      for (EventView event : views) {
        // During a move two shards have it.
        events.merge(
            event.event(),
            new LocatedEvent(event, shard, log, () -> shard.orders(event.event())),
            (first, other) -> first.event.version() > other.event.version() ? first : other);
      }
    }
  }

  public @Nullable LocatedEvent find(int number) {
    return events.get(number);
  }

  LocatedEvent get(int number) {
    return Objects.requireNonNull(events.get(number));
  }

  public Collection<LocatedEvent> all() {
    return events.values();
  }
}
