package io.seatkeeper.server.orders.conversion;

import io.seatkeeper.core.order.IssuedFacts;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.cache.BoundedCache;
import io.seatkeeper.server.orders.conversion.PaidOrderHistory.History;
import io.seatkeeper.server.state.auditlog.EventAuditLog;
import io.seatkeeper.server.state.auditlog.Timeline;
import io.seatkeeper.server.state.events.EventArchive;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the tickets and receipts that orders have issued. An order has them itself, unless it
 * awaits its conversion: before the switch to feature version 33, shortly after it, and in the
 * read-only files of events that were archived or purged by then. Not for event loops.
 */
public final class IssuedFactsLookup {
  /** The cache size in orders. Scanners request the same ones every few seconds. */
  private static final int MAX_CACHED = 20_000;

  private final EventArchive archive;
  private final PaidOrderHistory history;
  private final Map<Version, IssuedFacts> cache = BoundedCache.of(MAX_CACHED);

  public IssuedFactsLookup(EventArchive archive, EventAuditLog auditLog, Timeline timeline) {
    this.archive = archive;
    this.history = new PaidOrderHistory(auditLog, timeline);
  }

  /** The cache key of an order, which changes whenever its facts may. */
  private record Version(
      String group,
      String reference,
      long openedWallMillis,
      long changedWallMillis,
      OrderState state,
      int corrections,
      int transfers) {
    static Version of(OrderView order) {
      return new Version(
          order.group(),
          order.reference(),
          order.openedWallMillis(),
          order.changedWallMillis(),
          order.state(),
          order.corrections().count(),
          order.annotations().tickets().transfers().size());
    }
  }

  /**
   * The facts of one order.
   *
   * @param home the shard of the order's events; null if unknown
   */
  public IssuedFacts factsOf(@Nullable Shard home, OrderView order) {
    IssuedFacts facts = findWithoutReplay(order);
    return facts == null ? replayAndCache(home, order, history.historyOf(order)) : facts;
  }

  /** The facts of a placement group's orders by reference, reading each audit log at most once. */
  public Map<String, IssuedFacts> factsOf(@Nullable Shard home, List<OrderView> orders) {
    Map<String, IssuedFacts> result = new HashMap<>();
    List<OrderView> unknown = new ArrayList<>();
    for (OrderView order : orders) {
      IssuedFacts facts = findWithoutReplay(order);
      if (facts == null) {
        unknown.add(order);
      } else {
        result.put(order.reference(), facts);
      }
    }
    Map<String, History> histories = history.historiesOf(unknown);
    for (OrderView order : unknown) {
      History past = Objects.requireNonNull(histories.get(order.reference()));
      result.put(order.reference(), replayAndCache(home, order, past));
    }
    return result;
  }

  /** The same, but only of the orders whose whole history this node has. */
  Map<String, IssuedFacts> replayCompletely(Shard home, List<OrderView> orders) {
    Map<String, History> histories =
        orders.size() == 1
            ? Map.of(orders.getFirst().reference(), history.historyOf(orders.getFirst()))
            : history.historiesOf(orders);
    Map<String, IssuedFacts> result = new HashMap<>();
    for (OrderView order : orders) {
      History past = Objects.requireNonNull(histories.get(order.reference()));
      if (past.complete()) {
        result.put(order.reference(), replay(home, order, past));
      }
    }
    return result;
  }

  private @Nullable IssuedFacts findWithoutReplay(OrderView order) {
    return order.awaitsConversion() ? cache.get(Version.of(order)) : order.issued();
  }

  private IssuedFacts replayAndCache(@Nullable Shard home, OrderView order, History past) {
    IssuedFacts facts = replay(home, order, past);
    cache.put(Version.of(order), facts);
    return facts;
  }

  private IssuedFacts replay(@Nullable Shard home, OrderView order, History past) {
    return LegacyOrderReplay.factsOf(
        order,
        past.revisions(),
        (event, object) ->
            Boolean.TRUE.equals(
                archive.readUnpurged(home, event, view -> view.venue().areaOf(object) >= 0)));
  }
}
