package io.seatkeeper.server.metrics;

import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Change.ObjectChanged;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.InventoryCounts;
import io.seatkeeper.replication.ChangeListener;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Counters per event: the busiest events have their own, and all others share those of {@value
 * #OTHER}.
 *
 * <p>Held, booked and expired seats are counted as this node applies them, whichever node received
 * the request; rejections are those that this node sent. Counting costs a lookup and an addition.
 * An event that drops out of the busiest loses its counters and restarts at 0 if it returns. Counts
 * never move between series, so no counter ever falls or jumps.
 */
final class EventMetrics implements ChangeListener {
  /** The label shared by events without their own series. */
  static final String OTHER = "other";

  static final int UNKNOWN = 0;

  static final int MAX_NAMED = 50;
  static final int MAX_WATCHED = 512;

  /** The half-life of an event's activity score. */
  private static final double HALF_LIFE_NANOS = TimeUnit.MINUTES.toNanos(5);

  /** An event must be this many times as busy to displace another, which prevents flapping. */
  private static final double LEAD = 2;

  private static final double NOTHING = 0.5;

  private final Map<Integer, Watched> events = new ConcurrentHashMap<>();
  private final EventCounts other = new EventCounts();
  private final EventCounts total = new EventCounts();
  private final LongSupplier nanoTime;
  private long rankedNanos;
  private int named;

  private static final class Watched {
    private final LongAdder done = new LongAdder();
    private volatile @Nullable EventCounts own;
    private double score;
    private boolean shares;
  }

  EventMetrics(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.rankedNanos = nanoTime.getAsLong();
  }

  @Override
  public void onEntry(long index, long logMillis, long wallMillis, List<Change> changes) {
    int last = 0;
    EventCounts counts = other;
    for (int position = 0; position < changes.size(); position++) {
      if (changes.get(position) instanceof ObjectChanged object) {
        if (counts == other || object.event() != last) {
          last = object.event();
          counts = countsOf(last);
        }
        counts.changed(object);
        total.changed(object);
      }
    }
  }

  void refused(int event) {
    countsOf(event).refused();
  }

  /** Counts a throttled request; the event may be {@link #UNKNOWN}. */
  void askedToWait(int event) {
    total.askedToWait();
    if (event != UNKNOWN) {
      countsOf(event).askedToWait();
    }
  }

  private EventCounts countsOf(int event) {
    Watched known = events.get(event);
    Watched watched = known == null ? watch(event) : known;
    if (watched == null) {
      return other;
    }
    watched.done.increment();
    EventCounts own = watched.own;
    return own == null ? other : own;
  }

  private synchronized @Nullable Watched watch(int event) {
    Watched known = events.get(event);
    if (known != null || events.size() >= MAX_WATCHED) {
      return known;
    }
    Watched watched = new Watched();
    if (named < MAX_NAMED) {
      name(watched);
    }
    events.put(event, watched);
    return watched;
  }

  private void name(Watched watched) {
    watched.own = new EventCounts();
    named++;
  }

  private void unname(Watched watched) {
    watched.own = null;
    named--;
  }

  /**
   * An event's current inventory.
   *
   * @param paused seats that would be publicly available if the sale were not paused
   */
  record Places(InventoryCounts byStatus, PublicSaleInventory onSale, long paused) {
    private static final Places NONE =
        new Places(new InventoryCounts(0, 0, 0, 0, 0), PublicSaleInventory.NONE, 0);

    private static Places of(EventView event) {
      boolean paused = event.sale().state() == SaleState.PAUSED;
      return new Places(
          event.counts(), PublicSaleInventory.of(event), paused ? event.freeToAll() : 0);
    }

    private Places plus(Places more) {
      return new Places(
          byStatus.plus(more.byStatus), onSale.plus(more.onSale), paused + more.paused);
    }
  }

  /** Collects the events of all shards, reading each once under its shard's lock. */
  static final class Gathering {
    private final Map<Integer, String> keys = new HashMap<>();
    private final Map<Integer, Places> places = new HashMap<>();

    /** An event that is moving may be added by two shards. */
    void see(EventView event) {
      see(event.event(), event.key(), Places.of(event));
    }

    void see(int event, String key, Places seen) {
      keys.put(event, key);
      places.put(event, seen);
    }
  }

  synchronized void show(Gathering gathered, MetricFamilies families) {
    rank(gathered);
    Places rest = Places.NONE;
    for (Map.Entry<Integer, Places> event : gathered.places.entrySet()) {
      Watched watched = events.get(event.getKey());
      EventCounts own = watched == null ? null : watched.own;
      if (own == null) {
        rest = rest.plus(event.getValue());
      } else {
        String key = gathered.keys.getOrDefault(event.getKey(), OTHER);
        show(key, event.getValue(), own, families);
      }
    }
    show(OTHER, rest, other, families);
    total.showTotals(families);
  }

  private static void show(
      String event, Places places, EventCounts counts, MetricFamilies families) {
    InventoryCounts byStatus = places.byStatus;
    objects(event, "free", byStatus.free(), families);
    objects(event, "held", byStatus.held(), families);
    objects(event, "booked", byStatus.booked(), families);
    objects(event, "blocked", byStatus.blocked(), families);
    objects(event, "other", byStatus.other(), families);
    onSale(event, "free", places.onSale.free(), families);
    onSale(event, "held", places.onSale.held(), families);
    families.gauge(
        "event_paused",
        "Publicly available seats of a paused sale; 0 unless paused",
        places.paused,
        "event",
        event);
    counts.show(event, families);
  }

  private static void objects(String event, String status, long places, MetricFamilies families) {
    families.gauge(
        "event_objects",
        "Seats of an event by status, including each place in an area",
        places,
        "event",
        event,
        "status",
        status);
  }

  private static void onSale(String event, String status, long places, MetricFamilies families) {
    families.gauge(
        "event_on_sale",
        "Unsold seats: available outside channels, or held; 0 while the event is not on sale",
        places,
        "event",
        event,
        "status",
        status);
  }

  private void rank(Gathering gathered) {
    forget(gathered.keys);
    fill(gathered.keys);
    decay();
    List<Watched> byScore =
        events.values().stream()
            .sorted(Comparator.comparingDouble((Watched watched) -> watched.score).reversed())
            .toList();
    List<Watched> rising =
        byScore.stream().filter(watched -> watched.own == null && !watched.shares).toList();
    List<Watched> falling =
        byScore.reversed().stream().filter(watched -> watched.own != null).toList();
    int place = 0;
    for (Watched candidate : rising) {
      if (named < MAX_NAMED) {
        name(candidate);
      } else if (place < falling.size()
          && candidate.score > LEAD * falling.get(place).score + NOTHING) {
        unname(falling.get(place++));
        name(candidate);
      } else {
        break;
      }
    }
  }

  /**
   * Evicts deleted events and, when full, idle ones. An event whose key is {@value #OTHER} joins
   * the shared series.
   */
  private void forget(Map<Integer, String> keys) {
    boolean full = events.size() >= MAX_WATCHED;
    List<Integer> gone = new ArrayList<>();
    for (Map.Entry<Integer, Watched> event : events.entrySet()) {
      Watched watched = event.getValue();
      EventCounts own = watched.own;
      String key = keys.get(event.getKey());
      if (OTHER.equals(key) && own != null) {
        other.add(own);
        unname(watched);
        watched.shares = true;
      } else if (key == null || (full && own == null && watched.score < NOTHING)) {
        gone.add(event.getKey());
        named -= own == null ? 0 : 1;
      }
    }
    gone.forEach(events::remove);
  }

  /** Assigns unused series to events, even before they have any activity. */
  private void fill(Map<Integer, String> keys) {
    for (Map.Entry<Integer, String> event : keys.entrySet()) {
      if (named >= MAX_NAMED) {
        return;
      }
      if (!event.getValue().equals(OTHER)) {
        Watched watched = events.computeIfAbsent(event.getKey(), _ -> new Watched());
        if (watched.own == null) {
          name(watched);
        }
      }
    }
  }

  private void decay() {
    long nowNanos = nanoTime.getAsLong();
    double kept = Math.pow(0.5, (nowNanos - rankedNanos) / HALF_LIFE_NANOS);
    rankedNanos = nowNanos;
    for (Watched watched : events.values()) {
      watched.score = watched.score * kept + watched.done.sumThenReset();
    }
  }
}
