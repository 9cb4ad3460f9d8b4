package io.seatkeeper.server.livefeed;

import io.seatkeeper.core.chart.Venue;
import io.vertx.core.Context;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The watchers of one event. */
final class EventSubscribers {
  private final int event;
  private final CurrentAnnouncements currentAnnouncements;
  private final List<Group> groups = new CopyOnWriteArrayList<>();

  /** The event's venue as of its last map or message. */
  private volatile Venue venue;

  private final AtomicBoolean draft = new AtomicBoolean(true);
  private final AtomicBoolean takenBack = new AtomicBoolean();

  /** Changed only within the feed's atomic update of this event's map entry. */
  private int watcherCount;

  /** Confined to the feed's thread. */
  private List<String> statuses;

  EventSubscribers(
      int event, Venue venue, List<String> statuses, CurrentAnnouncements currentAnnouncements) {
    this.event = event;
    this.venue = venue;
    this.currentAnnouncements = currentAnnouncements;
    this.statuses = statuses;
  }

  int event() {
    return event;
  }

  Venue venue() {
    return venue;
  }

  /** After a change of chart, every watcher needs a full map. */
  void setVenue(Venue newVenue) {
    venue = newVenue;
  }

  CurrentAnnouncements announcements() {
    return currentAnnouncements;
  }

  List<String> statuses() {
    return statuses;
  }

  EventSubscribers retain() {
    watcherCount++;
    return this;
  }

  /** Must be called within the feed's atomic update of this event's map entry. */
  int watcherCount() {
    return watcherCount;
  }

  /** Returns null once no watcher is left. */
  @Nullable EventSubscribers release() {
    watcherCount--;
    return watcherCount == 0 ? null : this;
  }

  void setStatuses(List<String> newStatuses) {
    statuses = newStatuses;
  }

  /** Adds a watcher of the event loop that calls. */
  Group addWatcher(Context context, LiveFeedWatcher watcher) {
    for (Group group : groups) {
      if (group.loop == Thread.currentThread() && group.watchers.size() < Group.MAX_WATCHERS) {
        group.watchers.add(watcher);
        return group;
      }
    }
    Group group = new Group(Thread.currentThread(), context);
    group.watchers.add(watcher);
    groups.add(group);
    return group;
  }

  /** Removes a watcher of the event loop that calls. */
  void removeWatcher(Group group, LiveFeedWatcher watcher) {
    int place = group.watchers.indexOf(watcher);
    if (place < 0) {
      return;
    }
    LiveFeedWatcher last = group.watchers.removeLast();
    if (last != watcher) {
      group.watchers.set(place, last);
    }
    if (group.watchers.isEmpty()) {
      groups.remove(group);
    }
  }

  /** Called under the shard's lock, so that no older state replaces a newer one. */
  void setDraft(boolean isDraft) {
    if (!draft.getAndSet(isDraft) && isDraft) {
      takenBack.set(true);
    }
  }

  /**
   * Ends all streams if the event has become a draft, so that each watcher is authorised again.
   * Unlike a broadcast, this is never dropped for a busy event loop.
   */
  void endIfTakenBack() {
    if (takenBack.getAndSet(false)) {
      for (Group group : groups) {
        group.context.runOnContext(_ -> group.forEachWatcher(LiveFeedWatcher::end));
      }
    }
  }

  /** Has every watcher do something, each on its event loop. */
  void broadcast(Consumer<LiveFeedWatcher> action) {
    for (Group group : groups) {
      group.broadcast(action);
    }
  }

  /**
   * Watchers of one event loop, few enough that one turn over all of them does not hold the loop
   * up.
   */
  static final class Group {
    private static final int MAX_WATCHERS = 256;
    private static final int MAX_POSTED = 16;

    private final Thread loop;
    private final Context context;
    private final List<LiveFeedWatcher> watchers = new ArrayList<>();
    private final AtomicInteger posted = new AtomicInteger();
    private final AtomicBoolean lost = new AtomicBoolean();

    private Group(Thread loop, Context context) {
      this.loop = loop;
      this.context = context;
    }

    private void broadcast(Consumer<LiveFeedWatcher> action) {
      if (posted.incrementAndGet() > MAX_POSTED) {
        lost.set(true);
        posted.decrementAndGet();
        return;
      }
      context.runOnContext(_ -> {
        posted.decrementAndGet();
        forEachWatcher(lost.getAndSet(false) ? LiveFeedWatcher::onMessagesLost : action);
      });
    }

    private void forEachWatcher(Consumer<LiveFeedWatcher> action) {
      for (int place = watchers.size() - 1; place >= 0; place--) {
        if (place < watchers.size()) {
          action.accept(watchers.get(place));
        }
      }
    }
  }
}
