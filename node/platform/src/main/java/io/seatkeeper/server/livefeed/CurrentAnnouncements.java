package io.seatkeeper.server.livefeed;

import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Change.EventChanged;
import io.seatkeeper.core.outcome.Change.ObjectChanged;
import io.seatkeeper.core.outcome.Change.OrderChanged;
import io.seatkeeper.core.outcome.Change.Reason;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The current announcements for the watchers of one event. */
final class CurrentAnnouncements {
  private final List<LiveAnnouncement> announcements;
  private volatile Snapshot snapshot;

  /**
   * The announcements at one version of the event.
   *
   * @param documents the JSON writer of each announcement
   */
  record Snapshot(long version, List<Supplier<byte[]>> documents) {}

  CurrentAnnouncements(List<LiveAnnouncement> announcements, Snapshot snapshot) {
    this.announcements = announcements;
    this.snapshot = snapshot;
  }

  /** Copies an event's announcements; runs under the shard's lock. */
  static Snapshot read(List<LiveAnnouncement> announcements, ShardView view, EventView event) {
    List<Supplier<byte[]>> documents = new ArrayList<>(announcements.size());
    for (LiveAnnouncement announcement : announcements) {
      documents.add(announcement.copy().apply(view, event));
    }
    return new Snapshot(event.version(), documents);
  }

  /** Ignores a snapshot that is older than the current one. */
  synchronized void update(Snapshot newSnapshot) {
    if (newSnapshot.version() >= snapshot.version()) {
      snapshot = newSnapshot;
    }
  }

  boolean isAffectedBy(List<Change> changes) {
    return announcements.stream().anyMatch(announcement -> isTriggeredBy(announcement, changes));
  }

  List<Buffer> messagesAfter(List<Change> changes) {
    return messages(announcement -> isTriggeredBy(announcement, changes));
  }

  /** The messages for a watcher that connects or resynchronises. */
  List<Buffer> initialMessages() {
    return messages(LiveAnnouncement::sentOnConnect);
  }

  private List<Buffer> messages(Predicate<LiveAnnouncement> filter) {
    List<Supplier<byte[]>> documents = snapshot.documents();
    List<Buffer> messages = new ArrayList<>();
    for (int i = 0; i < documents.size(); i++) {
      LiveAnnouncement announcement = announcements.get(i);
      if (filter.test(announcement)) {
        messages.add(SseMessages.announcement(announcement.name(), documents.get(i).get()));
      }
    }
    return messages;
  }

  private static boolean isTriggeredBy(LiveAnnouncement announcement, List<Change> changes) {
    for (Change change : changes) {
      boolean concerns =
          switch (change) {
            case EventChanged event -> announcement.facts().contains(event.fact());
            case ObjectChanged object ->
                announcement.afterUpdates() && object.reason() == Reason.UPDATED;
            case OrderChanged _ -> false;
          };
      if (concerns) {
        return true;
      }
    }
    return false;
  }
}
