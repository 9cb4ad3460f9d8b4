package io.seatkeeper.server.metrics;

import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Change.EventChanged;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.core.outcome.Change.ObjectChanged;
import io.seatkeeper.core.outcome.Change.Reason;
import io.seatkeeper.replication.ChangeListener;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Detects double sales independently of the engine: tracks from the log which order owns each seat,
 * and counts seats sold to one order while another owned them.
 *
 * <p>It covers what this node has applied since it started, for a bounded number of events; the
 * event with the least recent sale is evicted first. Areas are counters and are not checked. Safe
 * for concurrent use.
 */
public final class DoubleSaleDetector implements ChangeListener {
  static final int MAX_EVENTS = 128;

  private static final String BOOKED = "booked";

  private final Map<Integer, SeatOwners> events = new ConcurrentHashMap<>();
  private final AtomicLong total = new AtomicLong();
  private final AtomicLong saleSequence = new AtomicLong();

  /** An event's seat owners: an order fingerprint by venue index, or 0 if unknown. */
  private static final class SeatOwners {
    private int[] owners = new int[0];
    private long version;
    private long soldTwice;
    private volatile long lastSale;

    /**
     * Returns false for a stale change, which the event's previous shard may deliver after a move.
     */
    synchronized boolean advanceVersion(long changeVersion) {
      boolean news = changeVersion > version;
      version = Math.max(version, changeVersion);
      return news;
    }

    /** Returns whether another order already owned the seat. */
    synchronized boolean recordSale(int object, int order) {
      if (object >= owners.length) {
        owners = Arrays.copyOf(owners, Math.max(object + 1, owners.length * 2));
      }
      boolean twice = owners[object] != 0 && owners[object] != order;
      owners[object] = order;
      soldTwice += twice ? 1 : 0;
      return twice;
    }

    synchronized void release(int object) {
      if (object < owners.length) {
        owners[object] = 0;
      }
    }

    synchronized void clear() {
      owners = new int[0];
    }

    synchronized long soldTwice() {
      return soldTwice;
    }
  }

  @Override
  public void onEntry(long index, long logMillis, long wallMillis, List<Change> changes) {
    for (Change change : changes) {
      if (change instanceof ObjectChanged object) {
        applyChange(object);
      } else if (change instanceof EventChanged event) {
        applyChange(event);
      }
    }
  }

  /** Changes were skipped, so the recorded owners may be out of date. */
  @Override
  public void onReplaced(long index) {
    events.values().forEach(SeatOwners::clear);
  }

  private void applyChange(EventChanged change) {
    SeatOwners seats = events.get(change.event());
    if (seats != null && seats.advanceVersion(change.eventVersion())) {
      if (change.fact() == EventFact.DELETED) {
        events.remove(change.event());
      } else if (change.fact() == EventFact.MOVED_HERE) {
        seats.clear();
      }
    }
  }

  private void applyChange(ObjectChanged change) {
    boolean booked = change.status().equals(BOOKED);
    boolean sold = booked && change.reason() == Reason.BOOKED;
    SeatOwners seats = sold ? ownersOf(change.event()) : events.get(change.event());
    if (seats == null || !seats.advanceVersion(change.eventVersion())) {
      return;
    }
    if (sold) {
      seats.lastSale = saleSequence.incrementAndGet();
      if (seats.recordSale(change.object(), fingerprint(change.order()))) {
        total.incrementAndGet();
      }
    } else if (!booked) {
      seats.release(change.object());
    }
  }

  /** Never 0. Two orders collide with a probability of one in four billion. */
  private static int fingerprint(String order) {
    int hash = order.hashCode();
    return hash == 0 ? 1 : hash;
  }

  private SeatOwners ownersOf(int event) {
    SeatOwners owners = events.get(event);
    return owners == null ? trackEvent(event) : owners;
  }

  private synchronized SeatOwners trackEvent(int event) {
    if (events.size() >= MAX_EVENTS) {
      events.entrySet().stream()
          .min(Map.Entry.comparingByValue((a, b) -> Long.compare(a.lastSale, b.lastSale)))
          .ifPresent(victim -> events.remove(victim.getKey()));
    }
    return events.computeIfAbsent(event, _ -> new SeatOwners());
  }

  public long soldTwice(int event) {
    SeatOwners seats = events.get(event);
    return seats == null ? 0 : seats.soldTwice();
  }

  /** The total for all events since this node started. */
  public long soldTwice() {
    return total.get();
  }
}
