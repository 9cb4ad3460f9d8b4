package io.seatkeeper.server.api.admin.restore;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.server.api.admin.restore.BackupEvents.LocatedEvent;
import io.seatkeeper.server.api.inventory.documents.DocumentStore;
import io.seatkeeper.server.api.inventory.shows.EventCancellationStore;
import io.seatkeeper.server.api.inventory.shows.EventDetailsBodies.Show;
import io.seatkeeper.server.api.inventory.shows.EventDetailsStore;
import io.seatkeeper.server.api.shop.mails.EventMessages;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * Lists what buyers may have learnt about events after the restore point. It is not carried over,
 * because it may be the damage that the restore undoes.
 *
 * @param later the catalogue at the end of the backup
 */
record LaterAnnouncements(OfflineCluster cluster, ShardView later) {
  void addNotices(BackupEvents restored, BackupEvents laterEvents) {
    for (LocatedEvent start : restored.all()) {
      EventView event = start.event();
      LocatedEvent end = laterEvents.find(event.event());
      if (event.deleted()) {
        continue;
      }
      if (end == null || end.log().isEmpty() || end.event().deleted()) {
        addNotice(event, "was deleted after the restore point, and is back");
      } else {
        noteChangedDetails(event);
        noteChangedCapacities(event, end.event());
        noteCancellation(event);
        noteSentMessages(event);
      }
    }
  }

  private void noteChangedDetails(EventView event) {
    String before = describeTimeAndPlace(cluster.catalogue(), event);
    String after = describeTimeAndPlace(later, event);
    if (!before.equals(after)) {
      addNotice(
          event,
          "changed after the restore point (%s), and is back to what it was (%s). Repeat the change, or notify its buyers"
              .formatted(after, before));
    }
  }

  private static String describeTimeAndPlace(ShardView catalogue, EventView event) {
    Show show =
        DocumentStore.read(
            catalogue,
            event.workspace(),
            EventDetailsStore.KIND.prefix() + event.key(),
            Show.class);
    StringJoiner facts = new StringJoiner(", ").setEmptyValue("no date");
    if (show != null) {
      Optional.ofNullable(show.startsAt()).ifPresent(time -> facts.add("starts " + time));
      Optional.ofNullable(show.doorsAt()).ifPresent(time -> facts.add("doors " + time));
      Optional.ofNullable(show.endsAt()).ifPresent(time -> facts.add("ends " + time));
      Optional.ofNullable(show.place())
          .ifPresent(
              place ->
                  Stream.of(place.name(), place.street(), place.town())
                      .filter(Objects::nonNull)
                      .forEach(facts::add));
    }
    return facts.toString();
  }

  private void noteChangedCapacities(EventView event, EventView end) {
    if (event.chartVersion() == end.chartVersion()) {
      return;
    }
    Venue venue = event.venue();
    for (int area = 0; area < venue.areaCount(); area++) {
      int object = venue.objectOfArea(area);
      VenueObject before = venue.object(object);
      int after = end.venue().object(object).capacity();
      if (after != before.capacity()) {
        addNotice(
            event,
            "had the capacity of %s changed to %s after the restore point, and is back to %s. To keep the change, pause its sale, repeat the change, and then reconcile"
                .formatted(before.label(), after, before.capacity()));
      }
    }
  }

  private void noteCancellation(EventView event) {
    String name = EventCancellationStore.KIND.prefix() + event.key();
    if (cluster.catalogue().document(event.workspace(), name) == null
        && later.document(event.workspace(), name) != null) {
      addNotice(
          event,
          "was cancelled after the restore point, and no longer is. Cancel it again, or notify its"
              + " buyers");
    }
  }

  private void noteSentMessages(EventView event) {
    List<String> known =
        messagesIn(cluster.catalogue(), event).map(EventMessages.Message::id).toList();
    messagesIn(later, event)
        .filter(message -> !known.contains(message.id()))
        .forEach(
            message ->
                addNotice(
                    event,
                    "had the message '%s' sent to its buyers after the restore point. Those who have not received it yet will not"
                        .formatted(message.subject())));
  }

  private static Stream<EventMessages.Message> messagesIn(ShardView catalogue, EventView event) {
    EventMessages.Stored stored =
        DocumentStore.read(
            catalogue,
            event.workspace(),
            EventMessages.MESSAGES.prefix() + event.key(),
            EventMessages.Stored.class);
    return stored == null ? Stream.empty() : stored.messages().stream();
  }

  /** An intruder may have written these texts, and they go to a terminal. */
  private void addNotice(EventView event, String what) {
    cluster.notices.add("The event %s %s.".formatted(event.key(), what.replaceAll("\\p{Cc}", " ")));
  }
}
