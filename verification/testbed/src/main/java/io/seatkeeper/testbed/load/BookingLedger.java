package io.seatkeeper.testbed.load;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A record of every booking request and the server's response to it. */
final class BookingLedger {
  private final Map<String, Entry> entries = new ConcurrentHashMap<>();

  /**
   * One order.
   *
   * @param verdict {@code UNKNOWN} until a response comes
   */
  record Entry(String order, List<ObjectQuantity> places, FinalReply.Verdict verdict) {
    Entry {
      places = List.copyOf(places);
    }

    boolean acknowledged() {
      return verdict == FinalReply.Verdict.OK;
    }
  }

  /** Call it once per order, before the booking is sent. */
  void recordRequest(String order, List<ObjectQuantity> places) {
    if (entries.putIfAbsent(order, new Entry(order, places, FinalReply.Verdict.UNKNOWN)) != null) {
      throw new IllegalStateException("the order " + order + " was asked for before");
    }
  }

  void recordOutcome(String order, FinalReply.Verdict verdict) {
    entries.computeIfPresent(order, (_, entry) -> new Entry(order, entry.places(), verdict));
  }

  Snapshot snapshot() {
    return new Snapshot(entries);
  }

  /** The orders of one moment, by reference. */
  record Snapshot(Map<String, Entry> entries) {
    Snapshot {
      entries = Map.copyOf(entries);
    }

    Snapshot without(Set<String> orders) {
      Map<String, Entry> keptEntries = new HashMap<>(entries);
      keptEntries.keySet().removeAll(orders);
      return new Snapshot(keptEntries);
    }

    List<Entry> acknowledged() {
      return entries.values().stream().filter(Entry::acknowledged).toList();
    }
  }
}
