package io.seatkeeper.server.events.archive;

import io.seatkeeper.core.command.ArchiveCommand;
import io.seatkeeper.core.command.ArchiveCommand.Drop;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.replication.AuditDamagedException;
import io.seatkeeper.replication.AuditReader.About;
import io.seatkeeper.replication.AuditReader.AuditQuery;
import io.seatkeeper.replication.AuditReader.AuditRecord;
import io.seatkeeper.replication.AuditReader.Direction;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.events.details.EventDetailsBodies.Show;
import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.events.details.EventSchedule;
import io.seatkeeper.server.events.details.UndecidedEvents;
import io.seatkeeper.server.state.events.EventDirectory;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Finds the placement groups whose events are all over. The engine checks that nothing in them is
 * held or unsettled. Used by one thread.
 */
final class FinishedGroups {
  private final EventDetailsStore eventDetails;
  private final UndecidedEvents undecided;

  /**
   * By shard. Saves reading the audit log of an event that has not changed since the last round.
   */
  private final Map<Shard, Map<EventSummary, Instant>> lastChanges = new HashMap<>();

  private record EventSummary(
      int number, long version, String workspace, String key, boolean closed) {
    static EventSummary of(EventView event) {
      boolean closed = event.sale().state() == SaleState.CLOSED;
      return new EventSummary(
          event.event(), event.version(), event.workspace(), event.key(), closed);
    }
  }

  FinishedGroups(EventDetailsStore eventDetails, UndecidedEvents undecided) {
    this.undecided = undecided;
    this.eventDetails = eventDetails;
  }

  /** The commands that archive a shard's finished groups, the oldest first. */
  List<Drop> archiveCommands(Shard shard, ArchiveDelays delays, Instant now) {
    List<EventSummary> events =
        shard.read(view -> view.residentEvents().stream().map(EventSummary::of).toList());
    Map<EventSummary, Instant> times = lastChanges.computeIfAbsent(shard, _ -> new HashMap<>());
    times.keySet().retainAll(new HashSet<>(events));
    Function<EventSummary, Instant> lastChange =
        event -> times.computeIfAbsent(event, _ -> lastChange(shard, event, now));
    Map<String, List<EventSummary>> groups = new LinkedHashMap<>();
    for (EventSummary event : events) {
      groups.computeIfAbsent(EventDirectory.groupOf(event.key), _ -> new ArrayList<>()).add(event);
    }
    Instant endedBefore = now.minus(delays.afterEnd());
    Instant changedBefore = now.minus(delays.afterChange());
    List<Drop> commands = new ArrayList<>();
    groups.forEach((group, groupEvents) -> {
      if (groupEvents.stream().allMatch(event -> endTime(event, lastChange).isBefore(endedBefore))
          && groupEvents.stream().map(lastChange).allMatch(changedBefore::isAfter)) {
        commands.add(new ArchiveCommand.ArchiveGroup(group, 0));
      }
    });
    return commands;
  }

  private Instant endTime(EventSummary event, Function<EventSummary, Instant> lastChange) {
    if (undecided.isUndecided(event.workspace, event.key)) {
      // It may have been postponed after a restore point, and the decision changes its sale.
      return Instant.MAX;
    }
    Show show = eventDetails.get(event.workspace, event.key).record();
    return endTime(show, event.closed, () -> lastChange.apply(event));
  }

  /** An event without a date ends with the last change of its closed sale. */
  static Instant endTime(Show show, boolean closed, Supplier<Instant> lastChange) {
    Instant end = EventSchedule.endTime(show);
    if (end.equals(Instant.MAX)) {
      return closed ? lastChange.get() : end;
    }
    // Sales are closed only in memory, and after a long downtime this task may run first.
    return closed || show.saleEndsAt() == null ? end : Instant.MAX;
  }

  /** Without a readable audit log, the time counts from now. */
  private static Instant lastChange(Shard shard, EventSummary event, Instant now) {
    try {
      AuditQuery newest =
          new AuditQuery(event.number, Direction.NEWEST_FIRST, 0, 0, new About.Everything(), 1);
      List<AuditRecord> last = shard.audit().read(newest).records();
      return last.isEmpty() ? now : Instant.ofEpochMilli(last.getFirst().wallMillis());
    } catch (AuditDamagedException | UncheckedIOException _) {
      return now;
    }
  }
}
