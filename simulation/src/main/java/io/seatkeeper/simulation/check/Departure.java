package io.seatkeeper.simulation.check;

import io.seatkeeper.simulation.check.Deadlines.PayBy;
import io.seatkeeper.simulation.check.Deadlines.Tombstone;
import io.seatkeeper.simulation.check.KeptAnswers.Answer;
import java.util.List;
import java.util.Map;

/** All that one shard's checker knows of a placement group, for the checker of another shard. */
public final class Departure {
  final Stopped stopped;
  final List<Tombstone> tombstones;
  final Map<Integer, EventShadow> events;
  final Map<Held, Map<String, Integer>> bookings;
  final List<Answer> answers;
  final Purchases.Part purchases;
  final Map<Money.Reference, Money.Entry> money;

  Departure(
      Stopped stopped,
      List<Tombstone> tombstones,
      Map<Integer, EventShadow> events,
      Map<Held, Map<String, Integer>> bookings,
      List<Answer> answers,
      Purchases.Part purchases,
      Map<Money.Reference, Money.Entry> money) {
    this.stopped = stopped;
    this.tombstones = tombstones;
    this.events = events;
    this.bookings = bookings;
    this.answers = answers;
    this.purchases = purchases;
    this.money = money;
  }

  /**
   * What was held of a group when it was stopped.
   *
   * @param since when that was, in log time
   * @param tombstones the deadlines of the tokens that were ended by then
   */
  record Stopped(
      long since, List<Parked> parked, Map<PayBy, Long> orders, Map<Long, Long> tombstones) {}

  /** What a token held of a stopped group, and how long it had left. */
  record Parked(long token, String buyer, long remaining, Map<Held, Integer> holdings) {}
}
