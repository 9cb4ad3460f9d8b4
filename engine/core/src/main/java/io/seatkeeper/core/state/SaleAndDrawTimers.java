package io.seatkeeper.core.state;

import java.util.TreeSet;

/** The times at which sales open and the draws of waiting rooms close. */
final class SaleAndDrawTimers {
  private final TreeSet<SaleTime> times = new TreeSet<>();

  private record SaleTime(long wallMillis, int event) implements Comparable<SaleTime> {
    static SaleTime of(EventState event) {
      long next = Math.min(event.sale().opensAtWallMillis(), event.drawClosesAtWallMillis());
      return new SaleTime(next, event.number());
    }

    @Override
    public int compareTo(SaleTime other) {
      int byTime = Long.compare(wallMillis, other.wallMillis);
      return byTime == 0 ? Integer.compare(event, other.event) : byTime;
    }
  }

  boolean isEmpty() {
    return times.isEmpty();
  }

  /** The time of the next timer; {@link Long#MAX_VALUE} for none. */
  long nextWallMillis() {
    return times.isEmpty() ? Long.MAX_VALUE : times.first().wallMillis();
  }

  /** The event of the next timer; there must be one. */
  int nextEvent() {
    return times.first().event();
  }

  /** Schedules an event's next timer, unless the event is frozen or deleted. */
  void add(EventState event) {
    SaleTime next = SaleTime.of(event);
    if (next.wallMillis() < Long.MAX_VALUE && !event.isFrozen() && !event.isDeleted()) {
      times.add(next);
    }
  }

  void remove(EventState event) {
    times.remove(SaleTime.of(event));
  }

  /** Makes a change to an event that may move its times. */
  void changeAndReschedule(EventState event, Runnable change) {
    remove(event);
    change.run();
    add(event);
  }
}
