package io.seatkeeper.core.state;

import java.util.TreeSet;

/** The log times at which deleted events are purged. */
final class PurgeSchedule {
  private final TreeSet<End> ends = new TreeSet<>();

  private record End(long untilLogMillis, int event) implements Comparable<End> {
    static End of(EventState event) {
      return new End(event.deletion().untilLogMillis(), event.number());
    }

    @Override
    public int compareTo(End other) {
      int byTime = Long.compare(untilLogMillis, other.untilLogMillis);
      return byTime == 0 ? Integer.compare(event, other.event) : byTime;
    }
  }

  /** The time of the next purge; {@link Long#MAX_VALUE} for none. */
  long nextLogMillis() {
    return ends.isEmpty() ? Long.MAX_VALUE : ends.first().untilLogMillis;
  }

  /** The number of that event; there must be one. */
  int nextEvent() {
    return ends.first().event;
  }

  /** Schedules the purge of an event, if it is deleted and not frozen. */
  void add(EventState event) {
    if (event.isDeleted() && !event.isFrozen()) {
      ends.add(End.of(event));
    }
  }

  void remove(EventState event) {
    ends.remove(End.of(event));
  }
}
