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
  static final int MAX_TRACKED = 512;

  /** The half-life of an event's activity score. */
  private static final double HALF_LIFE_NANOS = TimeUnit.MINUTES.toNanos(5);

  /** An event must be this many times as busy to displace another, which prevents flapping. */
  private static final double DISPLACEMENT_FACTOR = 2;

  private static final double IDLE_SCORE = 0.5;

  private final Map<Integer, TrackedEvent> events = new ConcurrentHashMap<>();
  private final EventCounts other = new EventCounts();
  private final EventCounts total = new EventCounts();
  private final LongSupplier nanoTime;
  private long rankedNanos;
  private int named;

  private static final class TrackedEvent {
    private final LongAdder activity = new LongAdder();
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
        counts.recordChange(object);
        total.recordChange(object);
      }
    }
  }

  void recordRejection(int event) {
    countsOf(event).recordRejection();
  }

  /** Counts a throttled request; the event may be {@link #UNKNOWN}. */
  void recordThrottled(int event) {
    total.recordThrottled();
    if (event != UNKNOWN) {
      countsOf(event).recordThrottled();
    }
  }

  private EventCounts countsOf(int event) {
    TrackedEvent knownEvent = events.get(event);
    TrackedEvent trackedEvent = knownEvent == null ? trackEvent(event) : knownEvent;
    if (trackedEvent == null) {
      return other;
    }
    trackedEvent.activity.increment();
    EventCounts ownCounts = trackedEvent.own;
    return ownCounts == null ? other : ownCounts;
  }

  private synchronized @Nullable TrackedEvent trackEvent(int event) {
    TrackedEvent knownEvent = events.get(event);
    if (knownEvent != null || events.size() >= MAX_TRACKED) {
      return knownEvent;
    }
    TrackedEvent trackedEvent = new TrackedEvent();
    if (named < MAX_NAMED) {
      assignSeries(trackedEvent);
    }
    events.put(event, trackedEvent);
    return trackedEvent;
  }

  private void assignSeries(TrackedEvent trackedEvent) {
    trackedEvent.own = new EventCounts();
    named++;
  }

  private void releaseSeries(TrackedEvent trackedEvent) {
    trackedEvent.own = null;
    named--;
  }

  /**
   * An event's current inventory.
   *
   * @param paused seats that would be publicly available if the sale were not paused
   */
  record Inventory(InventoryCounts byStatus, PublicSaleInventory onSale, long paused) {
    private static final Inventory NONE =
        new Inventory(new InventoryCounts(0, 0, 0, 0, 0), PublicSaleInventory.NONE, 0);

    private static Inventory of(EventView event) {
      boolean paused = event.sale().state() == SaleState.PAUSED;
      return new Inventory(
          event.counts(), PublicSaleInventory.of(event), paused ? event.freeToPublic() : 0);
    }

    private Inventory plus(Inventory other) {
      return new Inventory(
          byStatus.plus(other.byStatus), onSale.plus(other.onSale), paused + other.paused);
    }
  }

  /** Collects the events of all shards, reading each once under its shard's lock. */
  static final class Scrape {
    private final Map<Integer, String> keys = new HashMap<>();
    private final Map<Integer, Inventory> places = new HashMap<>();

    /** An event that is moving may be added by two shards. */
    void addEvent(EventView event) {
      addEvent(event.event(), event.key(), Inventory.of(event));
    }

    void addEvent(int event, String key, Inventory inventory) {
      keys.put(event, key);
      places.put(event, inventory);
    }
  }

  synchronized void export(Scrape scrape, MetricFamilies families) {
    rankEvents(scrape);
    Inventory rest = Inventory.NONE;
    for (Map.Entry<Integer, Inventory> event : scrape.places.entrySet()) {
      TrackedEvent trackedEvent = events.get(event.getKey());
      EventCounts ownCounts = trackedEvent == null ? null : trackedEvent.own;
      if (ownCounts == null) {
        rest = rest.plus(event.getValue());
      } else {
        String key = scrape.keys.getOrDefault(event.getKey(), OTHER);
        export(key, event.getValue(), ownCounts, families);
      }
    }
    export(OTHER, rest, other, families);
    total.exportTotals(families);
  }

  private static void export(
      String event, Inventory places, EventCounts counts, MetricFamilies families) {
    InventoryCounts byStatus = places.byStatus;
    exportObjects(event, "free", byStatus.free(), families);
    exportObjects(event, "held", byStatus.held(), families);
    exportObjects(event, "booked", byStatus.booked(), families);
    exportObjects(event, "blocked", byStatus.blocked(), families);
    exportObjects(event, "other", byStatus.other(), families);
    exportOnSale(event, "free", places.onSale.free(), families);
    exportOnSale(event, "held", places.onSale.held(), families);
    families.gauge(
        "event_paused",
        "Publicly available seats of a paused sale; 0 unless paused",
        places.paused,
        "event",
        event);
    counts.export(event, families);
  }

  private static void exportObjects(
      String event, String status, long places, MetricFamilies families) {
    families.gauge(
        "event_objects",
        "Seats of an event by status, including each place in an area",
        places,
        "event",
        event,
        "status",
        status);
  }

  private static void exportOnSale(
      String event, String status, long places, MetricFamilies families) {
    families.gauge(
        "event_on_sale",
        "Unsold seats: available outside channels, or held; 0 while the event is not on sale",
        places,
        "event",
        event,
        "status",
        status);
  }

  private void rankEvents(Scrape scrape) {
    evictEvents(scrape.keys);
    assignUnusedSeries(scrape.keys);
    decayScores();
    List<TrackedEvent> byScore =
        events.values().stream()
            .sorted(Comparator.comparingDouble((TrackedEvent entry) -> entry.score).reversed())
            .toList();
    List<TrackedEvent> rising =
        byScore.stream().filter(event -> event.own == null && !event.shares).toList();
    List<TrackedEvent> falling =
        byScore.reversed().stream().filter(event -> event.own != null).toList();
    int place = 0;
    for (TrackedEvent candidate : rising) {
      if (named < MAX_NAMED) {
        assignSeries(candidate);
      } else if (place < falling.size()
          && candidate.score > DISPLACEMENT_FACTOR * falling.get(place).score + IDLE_SCORE) {
        releaseSeries(falling.get(place++));
        assignSeries(candidate);
      } else {
        break;
      }
    }
  }

  /**
   * Evicts deleted events and, when full, idle ones. An event whose key is {@value #OTHER} joins
   * the shared series.
   */
  private void evictEvents(Map<Integer, String> keys) {
    boolean full = events.size() >= MAX_TRACKED;
    List<Integer> goneEvents = new ArrayList<>();
    for (Map.Entry<Integer, TrackedEvent> event : events.entrySet()) {
      TrackedEvent trackedEvent = event.getValue();
      EventCounts ownCounts = trackedEvent.own;
      String key = keys.get(event.getKey());
      if (OTHER.equals(key) && ownCounts != null) {
        other.add(ownCounts);
        releaseSeries(trackedEvent);
        trackedEvent.shares = true;
      } else if (key == null || (full && ownCounts == null && trackedEvent.score < IDLE_SCORE)) {
        goneEvents.add(event.getKey());
        named -= ownCounts == null ? 0 : 1;
      }
    }
    goneEvents.forEach(events::remove);
  }

  /** Assigns unused series to events, even before they have any activity. */
  private void assignUnusedSeries(Map<Integer, String> keys) {
    for (Map.Entry<Integer, String> event : keys.entrySet()) {
      if (named >= MAX_NAMED) {
        return;
      }
      if (!event.getValue().equals(OTHER)) {
        TrackedEvent trackedEvent = events.computeIfAbsent(event.getKey(), _ -> new TrackedEvent());
        if (trackedEvent.own == null) {
          assignSeries(trackedEvent);
        }
      }
    }
  }

  private void decayScores() {
    long nowNanos = nanoTime.getAsLong();
    double decay = Math.pow(0.5, (nowNanos - rankedNanos) / HALF_LIFE_NANOS);
    rankedNanos = nowNanos;
    for (TrackedEvent trackedEvent : events.values()) {
      trackedEvent.score = trackedEvent.score * decay + trackedEvent.activity.sumThenReset();
    }
  }
}
