package io.seatkeeper.server.api.payments;

import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.OrderCorrectionHistory.FurtherPayment;
import io.seatkeeper.core.state.OrderLedger.Refund;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.api.context.DocumentStore;
import io.seatkeeper.server.api.context.DocumentStore.Kept;
import io.seatkeeper.server.api.context.EventMetadata;
import io.seatkeeper.server.api.orders.UnpaidOrderSearch;
import io.seatkeeper.server.api.payments.TillRequests.Collected;
import io.seatkeeper.server.api.payments.TillRequests.TillSums;
import io.seatkeeper.server.payment.OfflinePayment;
import io.seatkeeper.server.payment.OfflinePayment.Way;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Sums the payments and refunds of tills from the orders themselves, which are the single source of
 * truth.
 */
final class TillTotals {
  /** States in which the money of a till's own sale was not returned, or not all of it. */
  private static final Set<OrderState> TAKEN =
      Set.of(OrderState.CONFIRMED, OrderState.CAPTURED, OrderState.REFUND_DUE, OrderState.REFUNDED);

  private final ShardRouter shards;
  private final DocumentStore<Collected> collected;

  TillTotals(ShardRouter shards, DocumentStore<Collected> collected) {
    this.shards = shards;
    this.collected = collected;
  }

  /** The sums of all tills of a workspace that orders speak of, by their ids. */
  Map<String, TillSums> of(String workspace) {
    Map<String, TillSums> sums = new HashMap<>();
    Map<String, Kept<Collected>> claims = collected.all(workspace);
    Set<String> seen = new HashSet<>();
    for (Shard shard : shards.ofEvents()) {
      for (int event : UnpaidOrderSearch.events(shard, workspace)) {
        count(shard, event, claims, seen, sums);
      }
    }
    return sums;
  }

  /** The same of one event's orders. */
  Map<String, TillSums> of(EventMetadata event) {
    Map<String, TillSums> sums = new HashMap<>();
    count(event.shard(), event.number(), collected.all(event.workspace()), new HashSet<>(), sums);
    return sums;
  }

  private static void count(
      Shard shard,
      int event,
      Map<String, Kept<Collected>> claims,
      Set<String> seen,
      Map<String, TillSums> sums) {
    for (OrderView order : shard.read(view -> view.orders(event))) {
      String name = name(order);
      Kept<Collected> claim = claims.get(name);
      if (concernsTill(order, claim) && seen.add(name)) {
        count(order, claim, sums);
      }
    }
  }

  /** The name of the paper that says which till takes an order's money. */
  static String name(OrderView order) {
    return order.group() + "." + order.reference();
  }

  private static boolean concernsTill(OrderView order, @Nullable Kept<Collected> claim) {
    return claim != null
        || TillTransaction.of(order.payment()) != null
        || !order.refunds().isEmpty()
        || order.isCorrected();
  }

  private static void count(
      OrderView order, @Nullable Kept<Collected> claim, Map<String, TillSums> sums) {
    OfflinePayment payment = OfflinePayment.of(order);
    if (payment != null && !payment.way().isLater() && TAKEN.contains(order.state())) {
      add(sums, payment.about(), taken(payment.way(), order.charged()));
    } else if (claim != null && payment != null && isPaid(order.state())) {
      Way way = Objects.requireNonNull(Way.named(claim.record().way()));
      add(sums, claim.record().till(), taken(way, order.charged()));
    }
    for (FurtherPayment further : order.corrections().payments()) {
      TillTransaction at = TillTransaction.of(further.payment());
      if (at != null) {
        add(sums, at.till(), taken(at.way(), further.amount()));
      }
    }
    for (Refund refund : order.refunds()) {
      TillTransaction at = TillTransaction.of(refund.refund());
      if (at != null) {
        add(sums, at.till(), returned(at.way(), refund.amount()));
      }
    }
  }

  private static boolean isPaid(OrderState state) {
    return TAKEN.contains(state) && state != OrderState.CONFIRMED;
  }

  private static TillSums taken(Way way, long amount) {
    return way == Way.CASH ? new TillSums(1, amount, 0, 0, 0) : new TillSums(1, 0, amount, 0, 0);
  }

  private static TillSums returned(Way way, long amount) {
    return way == Way.CASH ? new TillSums(0, 0, 0, amount, 0) : new TillSums(0, 0, 0, 0, amount);
  }

  private static void add(Map<String, TillSums> sums, String till, TillSums more) {
    sums.merge(till, more, TillSums::plus);
  }
}
