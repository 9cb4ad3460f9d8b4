package io.seatkeeper.server.metrics;

import io.seatkeeper.core.outcome.Change.ObjectChanged;
import java.util.concurrent.atomic.LongAdder;

/** The counts for one event, or for several combined. */
final class EventCounts {
  private static final String EACH_NODE =
      "; each node counts all of them: take the maximum over nodes, not the sum";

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

  /** Shows them as those of an event. */
  void show(String event, MetricFamilies families) {
    counter("holds", "Places held", event, holds, families);
    counter("bookings", "Places booked", event, bookings, families);
    counter("expiries", "Places whose hold has expired", event, expiries, families);
    counter(
        "refusals",
        "Requests to hold or book that this node refused or did not answer",
        event,
        refusals,
        families);
    counter(
        "asked_to_wait",
        "Requests that this node told to come back later, because more came than it lets in",
        event,
        waits,
        families);
  }

  /** Shows them as those of all events. */
  void showTotals(MetricFamilies families) {
    total("places_held", "Places held, all events" + EACH_NODE, holds, families);
    total("places_booked", "Places booked, all events" + EACH_NODE, bookings, families);
    total(
        "places_expired",
        "Places whose hold ended before they were booked, all events" + EACH_NODE,
        expiries,
        families);
    total(
        "asked_to_wait",
        "Requests that this node told to come back later, because more came than it lets in",
        waits,
        families);
  }

  private static void total(String name, String help, LongAdder count, MetricFamilies families) {
    families.counter(name, help, count.sum());
  }

  private static void counter(
      String what, String help, String event, LongAdder count, MetricFamilies families) {
    families.counter("event_" + what, help, count.sum(), "event", event);
  }
}
