package io.seatkeeper.server.model;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.MadeRefund;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The provider's own list of refunds. Like a real one, it outlives restarts and restores. */
final class ProviderRefunds {
  private final TimeSource time;

  /** By payment, the earliest first. */
  private final Map<String, List<MadeRefund>> refunds = new HashMap<>();

  private int made;

  ProviderRefunds(TimeSource time) {
    this.time = time;
  }

  synchronized List<MadeRefund> of(String payment) {
    return List.copyOf(refunds.getOrDefault(payment, List.of()));
  }

  synchronized MadeRefund make(String payment, long amount) {
    MadeRefund refund =
        new MadeRefund("re_" + ++made, amount, MadeRefund.State.RETURNED, time.millis());
    refunds.computeIfAbsent(payment, _ -> new ArrayList<>()).add(refund);
    return refund;
  }

  /** A refund that the caller does not know of is the one that it asks for again. */
  synchronized MadeRefund findOrMake(String payment, long amount, Set<String> known) {
    return of(payment).stream()
        .filter(each -> each.state() == MadeRefund.State.RETURNED && !known.contains(each.refund()))
        .findFirst()
        .orElseGet(() -> make(payment, amount));
  }

  synchronized void fail(String payment, int position) {
    List<MadeRefund> all = refunds.getOrDefault(payment, List.of());
    Fault.require("the provider has made each refund of a card", position < all.size(), payment);
    MadeRefund refund = all.get(position);
    all.set(
        position,
        new MadeRefund(
            refund.refund(), refund.amount(), MadeRefund.State.FAILED, refund.createdMillis()));
  }
}
