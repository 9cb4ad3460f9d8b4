package io.seatkeeper.server.metrics;

import io.seatkeeper.core.outcome.Change.ObjectChanged;
import java.util.concurrent.atomic.LongAdder;

/** The counts for one event, or for several combined. */
final class EventCounts {
  private static final String EACH_NODE = "; cluster-wide on every node, so aggregate with max";

  private final LongAdder holds = new LongAdder();
  private final LongAdder bookings = new LongAdder();
  private final LongAdder expiries = new LongAdder();
  private final LongAdder refusals = new LongAdder();
  private final LongAdder waits = new LongAdder();

  void add(EventCounts more) {
    holds.add(more.holds.sum());
    bookings.add(more.bookings.sum());
    expiries.add(more.expiries.sum());
    refusals.add(more.refusals.sum());
    waits.add(more.waits.sum());
  }

  void changed(ObjectChanged object) {
    switch (object.reason()) {
      case HELD -> holds.add(object.quantity());
      case BOOKED -> bookings.add(object.quantity());
      case EXPIRED -> expiries.add(object.quantity());
      default -> {
        // Releases and what organisers do are in the audit trail.
      }
    }
  }

  void refused() {
    refusals.increment();
  }

  void askedToWait() {
    waits.increment();
  }

  void show(String event, MetricFamilies families) {
    counter("holds", "Seats held", event, holds, families);
    counter("bookings", "Seats booked", event, bookings, families);
    counter("expiries", "Seats whose hold expired", event, expiries, families);
    counter(
        "refusals",
        "Hold and booking requests that were rejected or got no reply on this node",
        event,
        refusals,
        families);
    counter(
        "asked_to_wait",
        "Requests throttled by this node's admission control",
        event,
        waits,
        families);
  }

  void showTotals(MetricFamilies families) {
    total("places_held", "Seats held, all events" + EACH_NODE, holds, families);
    total("places_booked", "Seats booked, all events" + EACH_NODE, bookings, families);
    total("places_expired", "Seats whose hold expired, all events" + EACH_NODE, expiries, families);
    total("asked_to_wait", "Requests throttled by this node's admission control", waits, families);
  }

  private static void total(String name, String help, LongAdder count, MetricFamilies families) {
    families.counter(name, help, count.sum());
  }

  private static void counter(
      String what, String help, String event, LongAdder count, MetricFamilies families) {
    families.counter("event_" + what, help, count.sum(), "event", event);
  }
}
