package io.seatkeeper.server.live;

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
  private volatile Known known;

  /**
   * The announcements at one version of the event.
   *
   * @param documents the JSON writer of each announcement
   */
  record Known(long version, List<Supplier<byte[]>> documents) {}

  CurrentAnnouncements(List<LiveAnnouncement> announcements, Known known) {
    this.announcements = announcements;
    this.known = known;
  }

  /** Copies an event's announcements; runs under the shard's lock. */
  static Known read(List<LiveAnnouncement> announcements, ShardView view, EventView event) {
    List<Supplier<byte[]>> documents = new ArrayList<>(announcements.size());
    for (LiveAnnouncement each : announcements) {
      documents.add(each.copy().apply(view, event));
    }
    return new Known(event.version(), documents);
  }

  /** Ignores a snapshot that is older than the current one. */
  synchronized void learn(Known read) {
    if (read.version() >= known.version()) {
      known = read;
    }
  }

  boolean concern(List<Change> changes) {
    return announcements.stream().anyMatch(each -> isAfter(each, changes));
  }

  List<Buffer> after(List<Change> changes) {
    return messages(each -> isAfter(each, changes));
  }

  /** The messages for a watcher that connects or resynchronises. */
  List<Buffer> greeting() {
    return messages(LiveAnnouncement::greets);
  }

  private List<Buffer> messages(Predicate<LiveAnnouncement> which) {
    List<Supplier<byte[]>> documents = known.documents();
    List<Buffer> messages = new ArrayList<>();
    for (int at = 0; at < documents.size(); at++) {
      LiveAnnouncement announcement = announcements.get(at);
      if (which.test(announcement)) {
        messages.add(SseMessages.notice(announcement.name(), documents.get(at).get()));
      }
    }
    return messages;
  }

  private static boolean isAfter(LiveAnnouncement announcement, List<Change> changes) {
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
