package io.seatkeeper.server.metrics;

import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Change.EventChanged;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.core.outcome.Change.ObjectChanged;
import io.seatkeeper.replication.ChangeListener;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Requests, holds and sales per event, per second over the last ten minutes. Requests are this
 * node's; seats are the whole cluster's.
 *
 * <p>Tracks a bounded number of events and evicts the least recently active. Safe for concurrent
 * use; counting costs a lookup and an atomic write.
 */
public final class EventRates implements ChangeListener {
  static final int MAX_EVENTS = 256;

  private final Map<Integer, Counters> events = new ConcurrentHashMap<>();
  private final LongSupplier nanoTime;
  private final long originNanos;

  private static final class Counters {
    private final PerSecondCounter sold = new PerSecondCounter();
    private final PerSecondCounter attempts = new PerSecondCounter();
    private final PerSecondCounter rejections = new PerSecondCounter();
    private final PerSecondCounter held = new PerSecondCounter();
    private final PerSecondCounter expired = new PerSecondCounter();
    private final PerSecondCounter throttled = new PerSecondCounter();
    private volatile int lastActiveSecond;

    /** The second in which the sale was last opened, paused or closed; 0 if not observed. */
    private volatile int saleChanged;

    void recordChange(ObjectChanged object, int second) {
      switch (object.reason()) {
        case HELD -> held.add(second, object.quantity());
        case BOOKED -> sold.add(second, object.quantity());
        case EXPIRED -> expired.add(second, object.quantity());
        default -> {
          // Neither a sale nor the failure of one.
        }
      }
    }
  }

  /**
   * Counts per completed second, oldest first. Sold, held and expired count seats.
   *
   * @param attempts hold and booking requests
   * @param rejections attempts that were rejected or got no reply
   * @param throttled throttled requests, which no other count includes
   * @param steadySeconds time since the sale was opened, paused or closed, up to ten minutes
   */
  public record Series(
      List<Integer> sold,
      List<Integer> attempts,
      List<Integer> rejections,
      List<Integer> held,
      List<Integer> expired,
      List<Integer> throttled,
      int steadySeconds) {

    /** The time without a sale despite demand; 0 if the sale is not stalled. */
    public int stallSeconds() {
      return SaleStallDetector.stallSeconds(this);
    }
  }

  EventRates(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.originNanos = nanoTime.getAsLong();
  }

  /** Counts a hold or booking request. */
  public void recordAttempt(int event, boolean rejected) {
    int second = currentSecond();
    Counters counters = countersOf(event, second);
    counters.attempts.add(second, 1);
    if (rejected) {
      counters.rejections.add(second, 1);
    }
  }

  void recordThrottled(int event) {
    int second = currentSecond();
    countersOf(event, second).throttled.add(second, 1);
  }

  @Override
  public void onEntry(long index, long logMillis, long wallMillis, List<Change> changes) {
    if (changes.isEmpty()) {
      return;
    }
    int second = currentSecond();
    for (Change change : changes) {
      if (change instanceof ObjectChanged object) {
        countersOf(object.event(), second).recordChange(object, second);
      } else if (change instanceof EventChanged event && isSaleChange(event.fact())) {
        countersOf(event.event(), second).saleChanged = second;
      }
    }
  }

  private static boolean isSaleChange(EventFact fact) {
    return fact == EventFact.SALE_CHANGED || fact == EventFact.SALE_OPENED;
  }

  public Series series(int event) {
    Counters counters = events.get(event);
    if (counters == null) {
      List<Integer> nothing = Collections.nCopies(PerSecondCounter.SECONDS, 0);
      return new Series(
          nothing, nothing, nothing, nothing, nothing, nothing, PerSecondCounter.SECONDS);
    }
    int end = currentSecond();
    int changeSecond = counters.saleChanged;
    return new Series(
        counters.sold.countsBefore(end),
        counters.attempts.countsBefore(end),
        counters.rejections.countsBefore(end),
        counters.held.countsBefore(end),
        counters.expired.countsBefore(end),
        counters.throttled.countsBefore(end),
        changeSecond == 0
            ? PerSecondCounter.SECONDS
            : Math.min(PerSecondCounter.SECONDS, end - changeSecond));
  }

  Set<Integer> trackedEvents() {
    return Set.copyOf(events.keySet());
  }

  /** Seconds since the origin, from 1: a slot that was never written has the second 0. */
  private int currentSecond() {
    return 1 + (int) TimeUnit.NANOSECONDS.toSeconds(nanoTime.getAsLong() - originNanos);
  }

  private Counters countersOf(int event, int second) {
    Counters knownCounters = events.get(event);
    Counters counters = knownCounters == null ? trackEvent(event) : knownCounters;
    if (counters.lastActiveSecond != second) {
      counters.lastActiveSecond = second;
    }
    return counters;
  }

  private synchronized Counters trackEvent(int event) {
    if (events.size() >= MAX_EVENTS && !events.containsKey(event)) {
      Integer victim = leastRecentEvent();
      if (victim != null) {
        events.remove(victim);
      }
    }
    return events.computeIfAbsent(event, _ -> new Counters());
  }

  private @Nullable Integer leastRecentEvent() {
    Integer oldestEvent = null;
    int minSecond = Integer.MAX_VALUE;
    for (Map.Entry<Integer, Counters> entry : events.entrySet()) {
      if (entry.getValue().lastActiveSecond < minSecond) {
        minSecond = entry.getValue().lastActiveSecond;
        oldestEvent = entry.getKey();
      }
    }
    return oldestEvent;
  }
}
