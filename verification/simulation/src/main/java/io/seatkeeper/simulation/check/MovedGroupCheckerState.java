package io.seatkeeper.simulation.check;

import io.seatkeeper.simulation.check.DeadlineInvariant.PayBy;
import io.seatkeeper.simulation.check.DeadlineInvariant.Tombstone;
import io.seatkeeper.simulation.check.IdempotencyInvariant.Answer;
import java.util.List;
import java.util.Map;

/** A checker's state for one placement group, handed to the target shard's checker in a move. */
public final class MovedGroupCheckerState {
  final Stopped stopped;
  final List<Tombstone> tombstones;
  final Map<Integer, ShadowEventState> events;
  final Map<HeldObjectRef, Map<String, Integer>> bookings;
  final List<Answer> answers;
  final PurchaseLimitInvariant.Part purchases;
  final Map<PaymentInvariant.Reference, PaymentInvariant.Entry> money;

  MovedGroupCheckerState(
      Stopped stopped,
      List<Tombstone> tombstones,
      Map<Integer, ShadowEventState> events,
      Map<HeldObjectRef, Map<String, Integer>> bookings,
      List<Answer> answers,
      PurchaseLimitInvariant.Part purchases,
      Map<PaymentInvariant.Reference, PaymentInvariant.Entry> money) {
    this.stopped = stopped;
    this.tombstones = tombstones;
    this.events = events;
    this.bookings = bookings;
    this.answers = answers;
    this.purchases = purchases;
    this.money = money;
  }

  /**
   * A group's holds and open orders at its freeze.
   *
   * @param since the log time of the freeze
   * @param tombstones the deadlines of the tokens that were ended by then
   */
  record Stopped(
      long since, List<Parked> parked, Map<PayBy, Long> orders, Map<Long, Long> tombstones) {}

  /** A token's holds in a frozen group, and its remaining milliseconds. */
  record Parked(long token, String buyer, long remaining, Map<HeldObjectRef, Integer> holdings) {}
}
