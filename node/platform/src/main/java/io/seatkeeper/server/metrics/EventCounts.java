package io.seatkeeper.server.metrics;

import io.seatkeeper.core.outcome.Change.ObjectChanged;
import java.util.concurrent.atomic.LongAdder;

/** The counts for one event, or for several combined. */
final class EventCounts {
  private static final String EACH_NODE = "; cluster-wide on every node, so aggregate with max";

  private final LongAdder holds = new LongAdder();
  private final LongAdder bookings = new LongAdder();
  private final LongAdder expiries = new LongAdder();
  private final LongAdder rejections = new LongAdder();
  private final LongAdder throttled = new LongAdder();

  void add(EventCounts other) {
    holds.add(other.holds.sum());
    bookings.add(other.bookings.sum());
    expiries.add(other.expiries.sum());
    rejections.add(other.rejections.sum());
    throttled.add(other.throttled.sum());
  }

  void recordChange(ObjectChanged object) {
    switch (object.reason()) {
      case HELD -> holds.add(object.quantity());
      case BOOKED -> bookings.add(object.quantity());
      case EXPIRED -> expiries.add(object.quantity());
      default -> {
        // Releases and what organisers do are in the audit log.
      }
    }
  }

  void recordRejection() {
    rejections.increment();
  }

  void recordThrottled() {
    throttled.increment();
  }

  void export(String event, MetricFamilies families) {
    exportCounter("holds", "Seats held", event, holds, families);
    exportCounter("bookings", "Seats booked", event, bookings, families);
    exportCounter("expiries", "Seats whose hold expired", event, expiries, families);
    exportCounter(
        "refusals",
        "Hold and booking requests that were rejected or got no reply on this node",
        event,
        rejections,
        families);
    exportCounter(
        "asked_to_wait",
        "Requests throttled by this node's admission control",
        event,
        throttled,
        families);
  }

  void exportTotals(MetricFamilies families) {
    exportTotal("places_held", "Seats held, all events" + EACH_NODE, holds, families);
    exportTotal("places_booked", "Seats booked, all events" + EACH_NODE, bookings, families);
    exportTotal(
        "places_expired", "Seats whose hold expired, all events" + EACH_NODE, expiries, families);
    exportTotal(
        "asked_to_wait",
        "Requests throttled by this node's admission control",
        throttled,
        families);
  }

  private static void exportTotal(
      String name, String help, LongAdder count, MetricFamilies families) {
    families.counter(name, help, count.sum());
  }

  private static void exportCounter(
      String name, String help, String event, LongAdder count, MetricFamilies families) {
    families.counter("event_" + name, help, count.sum(), "event", event);
  }
}
