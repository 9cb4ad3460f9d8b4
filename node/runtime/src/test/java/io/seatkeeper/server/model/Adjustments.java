package io.seatkeeper.server.model;

import io.seatkeeper.server.model.Ledger.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The parts of an order's total that are neither tickets nor its fee. */
final class Adjustments {
  private final List<Entry> entries = new ArrayList<>();

  /** What was retained of the last tickets, less the fees that were waived afterwards. */
  long sinceEnd;

  /**
   * @param amount positive for a retained fee, and negative for goodwill
   */
  private record Entry(Event event, long amount) {}

  void add(Event event, long amount) {
    if (amount != 0) {
      entries.add(new Entry(event, amount));
    }
  }

  /** Takes back the latest goodwill first. */
  void withdrawGoodwill(long amount, Predicate<Event> dates) {
    long rest = amount;
    for (int at = entries.size() - 1; at >= 0; at--) {
      Entry entry = entries.get(at);
      long share = dates.test(entry.event) ? Math.clamp(-entry.amount, 0, rest) : 0;
      entries.set(at, new Entry(entry.event, entry.amount + share));
      rest -= share;
    }
  }

  boolean isEmpty() {
    return entries.isEmpty() && sinceEnd == 0;
  }

  long total() {
    return sum(_ -> true);
  }

  long in(Event event) {
    return sum(entry -> entry.event == event);
  }

  long fees() {
    return sum(entry -> entry.amount > 0) + sinceEnd;
  }

  long goodwill() {
    return -sum(entry -> entry.amount < 0);
  }

  private long sum(Predicate<Entry> wanted) {
    return entries.stream().filter(wanted).mapToLong(Entry::amount).sum();
  }
}
