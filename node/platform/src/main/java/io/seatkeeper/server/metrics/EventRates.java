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

  private final Map<Integer, Rings> events = new ConcurrentHashMap<>();
  private final LongSupplier nanoTime;
  private final long originNanos;

  private static final class Rings {
    private final PerSecondCounter sold = new PerSecondCounter();
    private final PerSecondCounter attempts = new PerSecondCounter();
    private final PerSecondCounter refusals = new PerSecondCounter();
    private final PerSecondCounter held = new PerSecondCounter();
    private final PerSecondCounter expired = new PerSecondCounter();
    private final PerSecondCounter askedToWait = new PerSecondCounter();
    private volatile int touched;

    /** The second in which the sale was last opened, paused or closed; 0 if not observed. */
    private volatile int saleChanged;

    void changed(ObjectChanged object, int second) {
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
   * @param refusals attempts that were rejected or got no reply
   * @param askedToWait throttled requests, which no other count includes
   * @param steadySeconds time since the sale was opened, paused or closed, up to ten minutes
   */
  public record Series(
      List<Integer> sold,
      List<Integer> attempts,
      List<Integer> refusals,
      List<Integer> held,
      List<Integer> expired,
      List<Integer> askedToWait,
      int steadySeconds) {

    /** The time without a sale despite demand; 0 if the sale is not stalled. */
    public int standstillSeconds() {
      return SaleStallDetector.seconds(this);
    }
  }

  EventRates(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.originNanos = nanoTime.getAsLong();
  }

  /** Counts a hold or booking request. */
  public void attempted(int event, boolean refused) {
    int second = second();
    Rings rings = rings(event, second);
    rings.attempts.add(second, 1);
    if (refused) {
      rings.refusals.add(second, 1);
    }
  }

  void askedToWait(int event) {
    int second = second();
    rings(event, second).askedToWait.add(second, 1);
  }

  @Override
  public void onEntry(long index, long logMillis, long wallMillis, List<Change> changes) {
    if (changes.isEmpty()) {
      return;
    }
    int second = second();
    for (Change change : changes) {
      if (change instanceof ObjectChanged object) {
        rings(object.event(), second).changed(object, second);
      } else if (change instanceof EventChanged event && isOfItsSale(event.fact())) {
        rings(event.event(), second).saleChanged = second;
      }
    }
  }

  private static boolean isOfItsSale(EventFact fact) {
    return fact == EventFact.SALE_CHANGED || fact == EventFact.SALE_OPENED;
  }

  public Series series(int event) {
    Rings rings = events.get(event);
    if (rings == null) {
      List<Integer> nothing = Collections.nCopies(PerSecondCounter.SECONDS, 0);
      return new Series(
          nothing, nothing, nothing, nothing, nothing, nothing, PerSecondCounter.SECONDS);
    }
    int end = second();
    int changed = rings.saleChanged;
    return new Series(
        rings.sold.before(end),
        rings.attempts.before(end),
        rings.refusals.before(end),
        rings.held.before(end),
        rings.expired.before(end),
        rings.askedToWait.before(end),
        changed == 0
            ? PerSecondCounter.SECONDS
            : Math.min(PerSecondCounter.SECONDS, end - changed));
  }

  Set<Integer> remembered() {
    return Set.copyOf(events.keySet());
  }

  /** Seconds since the origin, from 1: a slot that was never written has the second 0. */
  private int second() {
    return 1 + (int) TimeUnit.NANOSECONDS.toSeconds(nanoTime.getAsLong() - originNanos);
  }

  private Rings rings(int event, int second) {
    Rings known = events.get(event);
    Rings rings = known == null ? remember(event) : known;
    if (rings.touched != second) {
      rings.touched = second;
    }
    return rings;
  }

  private synchronized Rings remember(int event) {
    if (events.size() >= MAX_EVENTS && !events.containsKey(event)) {
      Integer idlest = idlest();
      if (idlest != null) {
        events.remove(idlest);
      }
    }
    return events.computeIfAbsent(event, _ -> new Rings());
  }

  private @Nullable Integer idlest() {
    Integer idlest = null;
    int least = Integer.MAX_VALUE;
    for (Map.Entry<Integer, Rings> entry : events.entrySet()) {
      if (entry.getValue().touched < least) {
        least = entry.getValue().touched;
        idlest = entry.getKey();
      }
    }
    return idlest;
  }
}
