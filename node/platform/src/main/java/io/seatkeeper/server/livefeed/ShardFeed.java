package io.seatkeeper.server.livefeed;

import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Change.EventChanged;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.core.outcome.Change.ObjectChanged;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.CausalToken;
import io.seatkeeper.replication.ChangeListener;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardStatus;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.livefeed.ChangeBuffer.Batch;
import io.seatkeeper.server.livefeed.ChangeBuffer.Entry;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers one shard's changes to the watchers of its events.
 *
 * <p>The apply thread only buffers changes to watched events. A feed thread periodically drains the
 * buffer, encodes the changes once per event, and hands them to the watchers' event loops. Its
 * pause grows with the number of watchers, which bounds the output per second.
 */
final class ShardFeed implements ChangeListener, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ShardFeed.class);

  /** A pause for each watcher: at most 20,000 messages are written a second. */
  private static final long PAUSE_NANOS_A_WATCHER = 50_000;

  /** The delay before a skipped heartbeat is retried; maps age meanwhile. */
  private static final long HEARTBEAT_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final TimeSource time;
  private final Shard shard;
  private final LiveFeedLimits limits;
  private final LiveCounters counters;
  private final List<LiveAnnouncement> announcements;
  private final Consumer<EventChanged> arrivals;
  private final Map<Integer, EventSubscribers> channels = new ConcurrentHashMap<>();
  private final ChangeBuffer buffer;
  private final Shard.Subscription subscription;
  private final Thread thread;

  /** The last time that this node was caught up with its leader; null if never. */
  private volatile @Nullable Long currentNanos;

  /**
   * Starts a feed of a shard's events.
   *
   * @param arrivals called on the apply thread for each event that has moved to this shard
   */
  ShardFeed(
      Shard shard,
      LiveFeedLimits limits,
      LiveCounters counters,
      List<LiveAnnouncement> announcements,
      Consumer<EventChanged> arrivals,
      TimeSource time) {
    this.time = time;
    this.announcements = announcements;
    this.arrivals = arrivals;
    this.shard = shard;
    this.limits = limits;
    this.counters = counters;
    this.buffer = new ChangeBuffer(limits.bufferedChanges(), time);
    this.thread = Thread.ofVirtual().name("live-feed").unstarted(this::run);
    this.subscription = shard.subscribe(this);
    thread.start();
  }

  Shard shard() {
    return shard;
  }

  @Override
  public void onEntry(long index, long logMillis, long wallMillis, List<Change> changes) {
    if (changes.isEmpty()) {
      return;
    }
    for (Change change : changes) {
      if (change instanceof EventChanged event && event.fact() == EventFact.MOVED_HERE) {
        arrivals.accept(event);
      }
    }
    if (channels.isEmpty()) {
      return;
    }
    List<Change> watchedChanges = new ArrayList<>();
    for (Change change : changes) {
      if (channels.containsKey(change.event())) {
        watchedChanges.add(change);
      }
    }
    if (!watchedChanges.isEmpty()) {
      buffer.add(new Entry(index, watchedChanges));
    }
  }

  @Override
  public void onReplaced(long index) {
    buffer.dropAll();
  }

  /** The staleness of a node that has no leader or lags far behind it. Errs on the high side. */
  long ageMillis() {
    ShardStatus status = shard.status();
    long now = time.nanos();
    if (status.ready()) {
      currentNanos = now;
      return 0;
    }
    Long current = currentNanos;
    return current == null
        ? Math.max(1, time.millis() - status.wallMillis())
        : Math.max(1, TimeUnit.NANOSECONDS.toMillis(now - current));
  }

  /** Subscribes to an event's changes; returns null if there is no such event. */
  @Nullable EventSubscribers subscribe(String key) {
    EventSubscribers newSubscribers =
        shard.read(view -> newSubscribers(view, view.eventByKey(key)));
    if (newSubscribers == null) {
      return null;
    }
    EventSubscribers eventSubscribers =
        channels.compute(
            newSubscribers.event(),
            (_, current) -> (current == null ? newSubscribers : current).retain());
    // Changes between the read above and the subscription were missed.
    refreshEvent(eventSubscribers, eventSubscribers == newSubscribers);
    eventSubscribers.endIfTakenBack();
    return eventSubscribers;
  }

  private @Nullable EventSubscribers newSubscribers(ShardView view, @Nullable EventView event) {
    return event == null
        ? null
        : new EventSubscribers(
            event.event(),
            event.venue(),
            EventMapSnapshot.statusesOf(event),
            new CurrentAnnouncements(
                announcements, CurrentAnnouncements.read(announcements, view, event)));
  }

  private void refreshAnnouncements(EventSubscribers eventSubscribers) {
    refreshEvent(eventSubscribers, false);
  }

  /**
   * Rereads the event's announcements.
   *
   * @param venue whether to reread the venue too; not while a watcher keeps a map of the old one
   */
  private void refreshEvent(EventSubscribers eventSubscribers, boolean venue) {
    CurrentAnnouncements.Snapshot snapshot =
        shard.read(view -> {
          EventView event = view.event(eventSubscribers.event());
          if (event == null) {
            return null;
          }
          eventSubscribers.setDraft(event.sale().isUnannounced());
          if (venue) {
            eventSubscribers.setVenue(event.venue());
          }
          return CurrentAnnouncements.read(announcements, view, event);
        });
    if (snapshot != null) {
      eventSubscribers.announcements().update(snapshot);
    }
  }

  /** Ends the streams of an event that has moved to another shard. */
  void onEventMoved(int event) {
    EventSubscribers eventSubscribers = channels.get(event);
    if (eventSubscribers != null) {
      eventSubscribers.broadcast(LiveFeedWatcher::end);
    }
  }

  int watchers(int event) {
    int[] watchers = {0};
    channels.computeIfPresent(
        event,
        (_, eventSubscribers) -> {
          watchers[0] = eventSubscribers.watcherCount();
          return eventSubscribers;
        });
    return watchers[0];
  }

  void unsubscribe(EventSubscribers eventSubscribers) {
    channels.computeIfPresent(eventSubscribers.event(), (_, current) -> current.release());
  }

  private void run() {
    long heartbeatNanos = TimeUnit.MILLISECONDS.toNanos(limits.heartbeatMillis());
    long heartbeatAt = time.nanos() + heartbeatNanos;
    try {
      while (!buffer.isClosed()) {
        Batch batch = buffer.take(heartbeatAt - time.nanos());
        deliver(batch);
        long now = time.nanos();
        if (now - heartbeatAt >= 0) {
          boolean current = ageMillis() == 0;
          heartbeatAt =
              now + (current ? heartbeatNanos : Math.min(heartbeatNanos, HEARTBEAT_RETRY_NANOS));
          broadcast(watcher -> watcher.heartbeat(now, current));
        }
        if (!batch.entries().isEmpty()) {
          time.sleep(Duration.ofNanos(pauseNanos()));
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private long pauseNanos() {
    return Math.max(
        TimeUnit.MILLISECONDS.toNanos(limits.pauseMillis()),
        counters.watchers() * PAUSE_NANOS_A_WATCHER);
  }

  private void deliver(Batch batch) {
    try {
      if (batch.lost()) {
        counters.overflowed.increment();
        resynchronise();
      }
      if (!batch.entries().isEmpty()) {
        deliver(batch.entries());
      }
    } catch (RuntimeException e) {
      LOG.error("Could not send changes; all watchers will get the full map", e);
      broadcast(LiveFeedWatcher::onMessagesLost);
    }
  }

  /** Sends every watcher a full map and the current announcements. */
  private void resynchronise() {
    channels.values().forEach(this::resynchronise);
  }

  private void resynchronise(EventSubscribers eventSubscribers) {
    refreshEvent(eventSubscribers, true);
    eventSubscribers.endIfTakenBack();
    eventSubscribers.broadcast(LiveFeedWatcher::onMessagesLost);
  }

  private static boolean isChartChange(Change change) {
    return change instanceof EventChanged event && event.fact() == EventFact.CHART_CHANGED;
  }

  private void deliver(List<Entry> entries) {
    ShardStatus status = shard.status();
    CausalToken token =
        new CausalToken(
            status.incarnation(), status.group(), status.epoch(), entries.getLast().index());
    Map<Integer, List<Change>> byEvent = new LinkedHashMap<>();
    for (Entry entry : entries) {
      for (Change change : entry.changes()) {
        byEvent.computeIfAbsent(change.event(), _ -> new ArrayList<>()).add(change);
      }
    }
    byEvent.forEach((event, eventChanges) -> {
      List<Change> changes = afterLastGap(eventChanges);
      EventSubscribers eventSubscribers = channels.get(event);
      if (eventSubscribers != null && eventChanges.stream().anyMatch(ShardFeed::isChartChange)) {
        resynchronise(eventSubscribers);
      } else if (eventSubscribers != null) {
        boolean withStatuses = refreshStatuses(eventSubscribers, changes);
        EncodedChanges batch =
            SseMessages.encodeChanges(
                token,
                eventSubscribers.venue(),
                changes,
                eventSubscribers.statuses(),
                withStatuses,
                ageMillis());
        counters.encoded.increment();
        eventSubscribers.broadcast(watcher -> watcher.deliver(batch));
        if (eventSubscribers.announcements().isAffectedBy(changes)) {
          refreshAnnouncements(eventSubscribers);
          List<Buffer> notices = eventSubscribers.announcements().messagesAfter(changes);
          eventSubscribers.broadcast(watcher -> watcher.announce(notices));
          eventSubscribers.endIfTakenBack();
        }
        if (changes.getLast() instanceof EventChanged left && left.fact() == EventFact.MOVED_AWAY) {
          eventSubscribers.broadcast(LiveFeedWatcher::end);
        }
      }
    });
  }

  /**
   * Returns the changes after the last gap. Nobody watched during a gap, so current watchers
   * already have its changes and must not get older ones.
   */
  private static List<Change> afterLastGap(List<Change> changes) {
    int first = changes.size() - 1;
    while (first > 0
        && changes.get(first - 1).eventVersion() == changes.get(first).eventVersion() - 1) {
      first--;
    }
    return changes.subList(first, changes.size());
  }

  /** Reloads the status names if a change has an unknown one, and returns whether it did. */
  private boolean refreshStatuses(EventSubscribers eventSubscribers, List<Change> changes) {
    List<String> knownStatuses = eventSubscribers.statuses();
    boolean unknown =
        changes.stream()
            .anyMatch(change ->
                change instanceof ObjectChanged object && !knownStatuses.contains(object.status()));
    if (!unknown) {
      return false;
    }
    List<String> statuses = shard.read(view -> statusesOf(view.event(eventSubscribers.event())));
    if (statuses == null) {
      return false;
    }
    eventSubscribers.setStatuses(statuses);
    return true;
  }

  private static @Nullable List<String> statusesOf(@Nullable EventView event) {
    return event == null ? null : EventMapSnapshot.statusesOf(event);
  }

  private void broadcast(Consumer<LiveFeedWatcher> action) {
    for (EventSubscribers eventSubscribers : channels.values()) {
      eventSubscribers.broadcast(action);
    }
  }

  /** Stops delivery and ends all streams. */
  @Override
  public void close() {
    subscription.close();
    buffer.close();
    thread.interrupt();
    broadcast(LiveFeedWatcher::end);
  }
}
