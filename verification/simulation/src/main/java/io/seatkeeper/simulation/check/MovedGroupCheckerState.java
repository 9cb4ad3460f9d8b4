package io.seatkeeper.simulation.check;

import io.seatkeeper.simulation.check.DeadlineInvariant.OpenOrderKey;
import io.seatkeeper.simulation.check.DeadlineInvariant.Tombstone;
import io.seatkeeper.simulation.check.IdempotencyInvariant.Response;
import java.util.List;
import java.util.Map;

/** A checker's state for one placement group, handed to the target shard's checker in a move. */
public final class MovedGroupCheckerState {
  final FrozenGroup frozen;
  final List<Tombstone> tombstones;
  final Map<Integer, ShadowEventState> events;
  final Map<HeldObjectRef, Map<String, Integer>> bookings;
  final List<Response> responses;
  final PurchaseLimitInvariant.MovedState purchases;
  final Map<PaymentInvariant.Reference, PaymentInvariant.Entry> payments;

  MovedGroupCheckerState(
      FrozenGroup frozen,
      List<Tombstone> tombstones,
      Map<Integer, ShadowEventState> events,
      Map<HeldObjectRef, Map<String, Integer>> bookings,
      List<Response> responses,
      PurchaseLimitInvariant.MovedState purchases,
      Map<PaymentInvariant.Reference, PaymentInvariant.Entry> payments) {
    this.frozen = frozen;
    this.tombstones = tombstones;
    this.events = events;
    this.bookings = bookings;
    this.responses = responses;
    this.purchases = purchases;
    this.payments = payments;
  }

  /**
   * A group's holds and open orders at its freeze.
   *
   * @param since the log time of the freeze
   * @param tombstones the deadlines of the tokens that were ended by then
   */
  record FrozenGroup(
      long since,
      List<SuspendedToken> parked,
      Map<OpenOrderKey, Long> orders,
      Map<Long, Long> tombstones) {}

  /** A token's holds in a frozen group, and its remaining milliseconds. */
  record SuspendedToken(
      long token, String buyer, long remaining, Map<HeldObjectRef, Integer> holdings) {}
}
