package io.seatkeeper.server.live;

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
import io.seatkeeper.server.live.ChangeBuffer.Entry;
import io.seatkeeper.server.live.ChangeBuffer.Taken;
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
 * Carries one shard's changes to those who watch its events.
 *
 * <p>The apply thread only puts down what somebody watches. A thread of the feed takes it all from
 * time to time, encodes it once for each event, and hands it to the watchers' event loops. The more
 * watch, the longer it pauses, so that what is written each second stays bounded.
 */
final class ShardFeed implements ChangeListener, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ShardFeed.class);

  /** A pause for each watcher: at most 20,000 messages are written a second. */
  private static final long PAUSE_NANOS_A_WATCHER = 50_000;

  /** When a heartbeat that could not be sent is tried again: maps age meanwhile. */
  private static final long LOOK_AGAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final TimeSource time;
  private final Shard shard;
  private final LiveBounds bounds;
  private final LiveCounters counters;
  private final List<Announcement> announcements;
  private final Consumer<EventChanged> arrivals;
  private final Map<Integer, Channel> channels = new ConcurrentHashMap<>();
  private final ChangeBuffer buffer;
  private final Shard.Subscription subscription;
  private final Thread thread;

  /** When this node was last seen to have what its leader has; null before. */
  private volatile @Nullable Long currentNanos;

  /**
   * A feed of a shard's events.
   *
   * @param announcements what is told of events besides their maps
   * @param arrivals hears on the apply thread of each event that came from another shard
   */
  ShardFeed(
      Shard shard,
      LiveBounds bounds,
      LiveCounters counters,
      List<Announcement> announcements,
      Consumer<EventChanged> arrivals,
      TimeSource time) {
    this.time = time;
    this.announcements = announcements;
    this.arrivals = arrivals;
    this.shard = shard;
    this.bounds = bounds;
    this.counters = counters;
    this.buffer = new ChangeBuffer(bounds.bufferedChanges(), time);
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
    List<Change> watched = new ArrayList<>();
    for (Change change : changes) {
      if (channels.containsKey(change.event())) {
        watched.add(change);
      }
    }
    if (!watched.isEmpty()) {
      buffer.give(new Entry(index, watched));
    }
  }

  @Override
  public void onReplaced(long index) {
    buffer.lose();
  }

  /**
   * How old what is read here may be: a node that hears no leader, or lacks much of what it has,
   * shows what was. Rather too old than too young.
   */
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

  /** Enters the channel of an event; its changes are carried from now on. Null: no such event. */
  @Nullable Channel enter(String key) {
    Channel fresh = shard.read(view -> channel(view, view.eventByKey(key)));
    if (fresh == null) {
      return null;
    }
    Channel channel =
        channels.compute(fresh.event(), (_, known) -> (known == null ? fresh : known).enter());
    // Between the reading above and the entering, changes passed by unseen.
    learn(channel, channel == fresh);
    return channel;
  }

  private @Nullable Channel channel(ShardView view, @Nullable EventView event) {
    return event == null
        ? null
        : new Channel(
            event.event(),
            event.venue(),
            MapCopy.statusesOf(event),
            new Notices(announcements, Notices.read(announcements, view, event)));
  }

  /** Reads again what is told besides the map. */
  private void learnNotices(Channel channel) {
    learn(channel, false);
  }

  /**
   * The same.
   *
   * @param venue whether to read the venue, too: not while somebody has a map of the one before
   */
  private void learn(Channel channel, boolean venue) {
    Notices.Known read =
        shard.read(
            view -> {
              EventView event = view.event(channel.event());
              if (event == null) {
                return null;
              }
              if (venue) {
                channel.renew(event.venue());
              }
              return Notices.read(announcements, view, event);
            });
    if (read != null) {
      channel.notices().learn(read);
    }
  }

  /** Ends the answers to who watches an event here: it goes on elsewhere. */
  void moved(int event) {
    Channel channel = channels.get(event);
    if (channel != null) {
      channel.post(Watcher::end);
    }
  }

  /** How many watch an event here. */
  int watchers(int event) {
    int[] watchers = {0};
    channels.computeIfPresent(
        event,
        (_, channel) -> {
          watchers[0] = channel.entered();
          return channel;
        });
    return watchers[0];
  }

  void exit(Channel channel) {
    channels.computeIfPresent(channel.event(), (_, known) -> known.exit());
  }

  private void run() {
    long heartbeatNanos = TimeUnit.MILLISECONDS.toNanos(bounds.heartbeatMillis());
    long heartbeatAt = time.nanos() + heartbeatNanos;
    try {
      while (!buffer.isClosed()) {
        Taken taken = buffer.take(heartbeatAt - time.nanos());
        carry(taken);
        long now = time.nanos();
        if (now - heartbeatAt >= 0) {
          boolean current = ageMillis() == 0;
          heartbeatAt =
              now + (current ? heartbeatNanos : Math.min(heartbeatNanos, LOOK_AGAIN_NANOS));
          post(watcher -> watcher.heartbeat(now, current));
        }
        if (!taken.entries().isEmpty()) {
          time.sleep(Duration.ofNanos(pauseNanos()));
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private long pauseNanos() {
    return Math.max(
        TimeUnit.MILLISECONDS.toNanos(bounds.pauseMillis()),
        counters.watchers() * PAUSE_NANOS_A_WATCHER);
  }

  private void carry(Taken taken) {
    try {
      if (taken.lost()) {
        counters.overflowed.increment();
        startOver();
      }
      if (!taken.entries().isEmpty()) {
        carry(taken.entries());
      }
    } catch (RuntimeException e) {
      LOG.error("Changes could not be sent; everyone who watches gets a whole map", e);
      post(Watcher::lose);
    }
  }

  /** Has everyone get a whole map, and what is told besides it as it is now. */
  private void startOver() {
    channels.values().forEach(this::startOver);
  }

  private void startOver(Channel channel) {
    learn(channel, true);
    channel.post(Watcher::lose);
  }

  private static boolean isOfAnotherChart(Change change) {
    return change instanceof EventChanged event && event.fact() == EventFact.CHART_CHANGED;
  }

  private void carry(List<Entry> entries) {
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
    byEvent.forEach(
        (event, heard) -> {
          List<Change> changes = unbroken(heard);
          Channel channel = channels.get(event);
          if (channel != null && heard.stream().anyMatch(ShardFeed::isOfAnotherChart)) {
            startOver(channel);
          } else if (channel != null) {
            boolean tellStatuses = learnStatuses(channel, changes);
            EncodedChanges batch =
                Messages.changes(
                    token, channel.venue(), changes, channel.statuses(), tellStatuses, ageMillis());
            counters.encoded.increment();
            channel.post(watcher -> watcher.deliver(batch));
            if (channel.notices().concern(changes)) {
              learnNotices(channel);
              List<Buffer> notices = channel.notices().after(changes);
              channel.post(watcher -> watcher.tell(notices));
            }
            if (changes.getLast() instanceof EventChanged left
                && left.fact() == EventFact.MOVED_AWAY) {
              channel.post(Watcher::end);
            }
          }
        });
  }

  /**
   * The changes behind the last gap. Nobody watched while those in a gap happened; whoever watches
   * now knows them already, and what is older than they are must not be told again.
   */
  private static List<Change> unbroken(List<Change> changes) {
    int first = changes.size() - 1;
    while (first > 0
        && changes.get(first - 1).eventVersion() == changes.get(first).eventVersion() - 1) {
      first--;
    }
    return changes.subList(first, changes.size());
  }

  /** Looks statuses up that the channel has not met; false when there are none. */
  private boolean learnStatuses(Channel channel, List<Change> changes) {
    List<String> known = channel.statuses();
    boolean unknown =
        changes.stream()
            .anyMatch(
                change ->
                    change instanceof ObjectChanged object && !known.contains(object.status()));
    if (!unknown) {
      return false;
    }
    List<String> statuses = shard.read(view -> statusesOf(view.event(channel.event())));
    if (statuses == null) {
      return false;
    }
    channel.learn(statuses);
    return true;
  }

  private static @Nullable List<String> statusesOf(@Nullable EventView event) {
    return event == null ? null : MapCopy.statusesOf(event);
  }

  private void post(Consumer<Watcher> action) {
    for (Channel channel : channels.values()) {
      channel.post(action);
    }
  }

  /** Stops carrying, and ends what is being watched. */
  @Override
  public void close() {
    subscription.close();
    buffer.close();
    thread.interrupt();
    post(Watcher::end);
  }
}
