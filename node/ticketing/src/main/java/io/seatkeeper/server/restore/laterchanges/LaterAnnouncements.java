package io.seatkeeper.server.restore.laterchanges;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.command.Command.StopSale;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.state.EventSale;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.events.cancellation.store.EventCancellationBodies.CalledOff;
import io.seatkeeper.server.events.cancellation.store.EventCancellationStore;
import io.seatkeeper.server.events.details.EventDetailsBodies.Show;
import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.events.details.RunKeys;
import io.seatkeeper.server.events.details.ShowTimeParser;
import io.seatkeeper.server.events.seatingcharts.CapacityOverrides;
import io.seatkeeper.server.mail.notifications.EventMessages;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.restore.laterchanges.BackupEvents.LocatedEvent;
import io.seatkeeper.server.restore.records.EventChange;
import io.seatkeeper.server.restore.records.LaterEventChanges;
import io.seatkeeper.server.restore.records.LaterEventChanges.LaterCapacity;
import io.seatkeeper.server.state.documents.DocumentStore;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds what buyers may have learnt about events after the restore point. It is not carried over,
 * because it may be the damage that the restore undoes.
 *
 * @param later the catalogue at the end of the backup
 */
public record LaterAnnouncements(OfflineCluster cluster, ShardView later) {
  /** Stores each {@link EventChange} as pending and stops its event's sale, and lists the rest. */
  public void holdForDecision(BackupEvents restoredEvents, BackupEvents laterEvents)
      throws IOException {
    // Going live ends the test events. A restore to before that has nothing else to keep.
    boolean wentLive = later.workspaces().size() > cluster.catalogue().workspaces().size();
    Map<List<String>, List<EventView>> restoredRuns = runsOf(restoredEvents);
    Map<List<String>, List<EventView>> runs = runsOf(laterEvents);
    for (LocatedEvent start : restoredEvents.all()) {
      EventView event = start.event();
      LocatedEvent laterEvent = laterEvents.find(event.event());
      EventView end = laterEvent == null || laterEvent.log().isEmpty() ? null : laterEvent.event();
      boolean deleted = end == null || end.deleted();
      if (event.deleted() || (deleted && wentLive)) {
        continue;
      }
      holdChanges(
          start,
          end,
          restoredRuns.getOrDefault(runOf(event), List.of()),
          runs.getOrDefault(runOf(event), List.of()));
      if (end != null && !deleted) {
        noteSentMessages(event);
      }
    }
  }

  /**
   * @param end null if the event was purged
   * @param restoredRun the dates of its run at the restore point
   * @param run the dates of its run at the end of the backup
   */
  private void holdChanges(
      LocatedEvent start, @Nullable EventView end, List<EventView> restoredRun, List<EventView> run)
      throws IOException {
    EventView event = start.event();
    Show restoredShow =
        Objects.requireNonNullElse(
            read(cluster.catalogue(), EventDetailsStore.KIND, event), Show.NONE);
    Show laterShow =
        Objects.requireNonNullElse(read(later, EventDetailsStore.KIND, end), restoredShow);
    CalledOff cancellation =
        read(cluster.catalogue(), EventCancellationStore.KIND, event) == null
            ? read(later, EventCancellationStore.KIND, end)
            : null;
    List<LaterCapacity> capacities = new ArrayList<>(changedCapacities(event, end));
    Set<EventChange> changes = EnumSet.noneOf(EventChange.class);
    for (EventChange change : EventChange.values()) {
      boolean happened =
          switch (change) {
            case DATE, VENUE -> change.separates(restoredShow, laterShow);
            case CAPACITY -> !capacities.isEmpty();
            case CANCELLATION -> cancellation != null;
            case DELETION -> end == null || end.deleted();
          };
      if (happened) {
        changes.add(change);
        addNotice(
            event,
            describe(change, restoredShow, laterShow, capacities)
                + ". It sells nothing until you decide");
      }
    }
    if (changes.isEmpty()) {
      return;
    }
    // An earlier restore may have stopped the sale for changes that are still undecided.
    LaterEventChanges earlierChanges =
        Objects.requireNonNullElse(
            read(cluster.catalogue(), LaterEventChanges.KIND, event),
            LaterEventChanges.KIND.absent());
    List<String> sameTimeAs = earlierChanges.sameTimeAs();
    if (changes.contains(EventChange.CANCELLATION) || changes.contains(EventChange.DELETION)) {
      // A date that has its start at the end of the backup is its replacement.
      sameTimeAs = List.of();
    } else if (changes.contains(EventChange.DATE)) {
      sameTimeAs = findSameTimeDates(later, event, laterShow, run);
    }
    // While a change is undecided, another date may have its start without anybody's consent.
    List<String> restoredSameTimeAs =
        earlierChanges.leavesEventInDoubt()
            ? earlierChanges.restoredSameTimeAs()
            : findSameTimeDates(cluster.catalogue(), event, restoredShow, restoredRun);
    if (earlierChanges.changes().contains(EventChange.CAPACITY)) {
      List<String> labels = capacities.stream().map(LaterCapacity::label).toList();
      earlierChanges.capacities().stream()
          .filter(area -> !labels.contains(area.label()))
          .forEach(capacities::add);
    }
    Show announcedShow = laterShow;
    for (EventChange change : earlierChanges.changes()) {
      announcedShow =
          changes.add(change)
              ? change.applyTo(announcedShow, earlierChanges.later())
              : announcedShow;
    }
    EventSale sale = event.sale().withEnded(false);
    stopSale(
        start,
        new LaterEventChanges(
            changes.stream().map(EventChange::apiName).toList(),
            restoredShow,
            announcedShow,
            cancellation == null ? earlierChanges.cancellation() : cancellation,
            sale.stopped() ? earlierChanges.saleState() : sale.state().name(),
            capacities,
            sameTimeAs,
            restoredSameTimeAs));
  }

  private void stopSale(LocatedEvent start, LaterEventChanges changes) throws IOException {
    EventView event = start.event();
    cluster.storeDocument(
        DocumentStore.replaceCommand(
            event.workspace(),
            LaterEventChanges.KIND.prefix() + event.key(),
            LaterEventChanges.class,
            changes));
    if (cluster.tryApply(start.log(), new StopSale(event.event())) instanceof Rejected rejection) {
      cluster.losses.add(
          "The sale of %s could not be stopped: %s"
              .formatted(event.key(), Problem.of(rejection).detail()));
    }
  }

  private static String describe(
      EventChange change, Show restoredShow, Show laterShow, List<LaterCapacity> capacities) {
    return switch (change) {
      case DATE, VENUE ->
          "got another %s after the restore point (%s), and is back to what it was (%s)"
              .formatted(
                  change.apiName(), change.describe(laterShow), change.describe(restoredShow));
      case CAPACITY ->
          "got another capacity after the restore point (%s), and is back to what it was"
              .formatted(LaterCapacity.describe(capacities));
      case CANCELLATION -> "was cancelled after the restore point";
      case DELETION -> "was deleted after the restore point";
    };
  }

  /** An event's document, also if it was set aside by a deletion; null for none. */
  private static <T extends Record> @Nullable T read(
      ShardView catalogue, DocumentKind<T> kind, @Nullable EventView event) {
    if (event == null) {
      return null;
    }
    String name =
        event.deleted()
            ? DocumentStore.nameAfterDeletion(kind, event.event())
            : kind.prefix() + event.key();
    return DocumentStore.read(catalogue, event.workspace(), name, kind.type());
  }

  /**
   * An area that was removed later is a change of the chart, which returns to the restore point.
   */
  private static List<LaterCapacity> changedCapacities(EventView event, @Nullable EventView end) {
    if (end == null || event.chartVersion() == end.chartVersion()) {
      return List.of();
    }
    List<LaterCapacity> changes = new ArrayList<>();
    Venue venue = event.venue();
    for (int area = 0; area < venue.areaCount(); area++) {
      VenueObject before = venue.object(venue.objectOfArea(area));
      int after = CapacityOverrides.capacityOf(end.venue(), before.label());
      if (!before.isRemoved() && after > 0 && after != before.capacity()) {
        changes.add(new LaterCapacity(before.label(), before.capacity(), after));
      }
    }
    return changes;
  }

  /** The other dates of an event's run that start with it and are not cancelled. */
  private static List<String> findSameTimeDates(
      ShardView catalogue, EventView event, Show laterShow, List<EventView> run) {
    Instant starts = ShowTimeParser.of(laterShow).starts();
    return run.stream()
        .filter(other -> starts != null && other.event() != event.event())
        .filter(other -> read(catalogue, EventCancellationStore.KIND, other) == null)
        .filter(other -> {
          Show show = read(catalogue, EventDetailsStore.KIND, other);
          return show != null && Objects.equals(starts, ShowTimeParser.of(show).starts());
        })
        .map(EventView::key)
        .toList();
  }

  private static Map<List<String>, List<EventView>> runsOf(BackupEvents events) {
    return events.all().stream()
        .filter(locatedEvent -> !locatedEvent.log().isEmpty() && !locatedEvent.event().deleted())
        .map(LocatedEvent::event)
        .collect(Collectors.groupingBy(LaterAnnouncements::runOf));
  }

  private static List<String> runOf(EventView event) {
    return List.of(event.workspace(), RunKeys.of(event.key()));
  }

  private void noteSentMessages(EventView event) {
    List<String> knownMessages =
        messagesIn(cluster.catalogue(), event).map(EventMessages.Message::id).toList();
    messagesIn(later, event)
        .filter(message -> !knownMessages.contains(message.id()))
        .forEach(message ->
            addNotice(
                event,
                "had the message '%s' sent to its buyers after the restore point. Those who have not received it yet will not"
                    .formatted(message.subject())));
  }

  private static Stream<EventMessages.Message> messagesIn(ShardView catalogue, EventView event) {
    EventMessages.Stored messages =
        DocumentStore.read(
            catalogue,
            event.workspace(),
            EventMessages.MESSAGES.prefix() + event.key(),
            EventMessages.Stored.class);
    return messages == null ? Stream.empty() : messages.messages().stream();
  }

  /** An intruder may have written these texts, and they go to a terminal. */
  private void addNotice(EventView event, String text) {
    cluster.notices.add("The event %s %s.".formatted(event.key(), text.replaceAll("\\p{Cc}", " ")));
  }
}
