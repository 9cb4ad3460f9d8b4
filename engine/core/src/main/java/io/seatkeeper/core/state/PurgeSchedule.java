package io.seatkeeper.core.state;

import java.util.TreeSet;

/** The log times at which deleted events are purged. */
final class PurgeSchedule {
  private final TreeSet<Purge> purges = new TreeSet<>();

  private record Purge(long untilLogMillis, int event) implements Comparable<Purge> {
    static Purge of(EventState event) {
      return new Purge(event.deletion().untilLogMillis(), event.number());
    }

    @Override
    public int compareTo(Purge other) {
      int byTime = Long.compare(untilLogMillis, other.untilLogMillis);
      return byTime == 0 ? Integer.compare(event, other.event) : byTime;
    }
  }

  /** The time of the next purge; {@link Long#MAX_VALUE} for none. */
  long nextLogMillis() {
    return purges.isEmpty() ? Long.MAX_VALUE : purges.first().untilLogMillis;
  }

  /** The number of that event; there must be one. */
  int nextEvent() {
    return purges.first().event;
  }

  /** Schedules the purge of an event, if it is deleted and not frozen. */
  void add(EventState event) {
    if (event.isDeleted() && !event.isFrozen()) {
      purges.add(Purge.of(event));
    }
  }

  void remove(EventState event) {
    purges.remove(Purge.of(event));
  }
}
