package io.seatkeeper.server.tickets;

import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.accounting.receipts.OrderRevision;
import io.seatkeeper.server.accounting.receipts.OrderRevisions;
import io.seatkeeper.server.accounting.receipts.PaidOrderHistory;
import io.seatkeeper.server.cache.BoundedCache;
import io.seatkeeper.server.state.auditlog.EventAuditLog;
import io.seatkeeper.server.state.auditlog.Timeline;
import io.seatkeeper.server.state.events.EventArchive;
import io.seatkeeper.server.tickets.TicketPlaces.Areas;
import io.seatkeeper.server.tickets.TicketPlaces.Exchange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Looks up the places of orders with their ticket identifiers. For the few orders that were
 * changed, previous places come from the audit log. Not for event loops.
 */
public final class TicketPlaceLookup {
  /** The cache size in orders. Scanners request the same ones every few seconds. */
  private static final int MAX_CACHED = 20_000;

  private final EventArchive archive;
  private final PaidOrderHistory history;
  private final Map<Version, TicketPlaces> cache = BoundedCache.of(MAX_CACHED);

  public TicketPlaceLookup(EventArchive archive, EventAuditLog auditLog, Timeline timeline) {
    this.archive = archive;
    this.history =
        new PaidOrderHistory(auditLog, timeline, OrderState.CAPTURED, OrderState.CONFIRMED);
  }

  /** The cache key of an order, which changes with each correction and transfer. */
  private record Version(
      String group, String reference, long openedWallMillis, int corrections, int transfers) {
    static Version of(OrderView order) {
      return new Version(
          order.group(),
          order.reference(),
          order.openedWallMillis(),
          order.corrections().count(),
          order.annotations().tickets().transfers().size());
    }
  }

  public TicketPlaces placesOf(Shard home, OrderView order) {
    if (!isChanged(order)) {
      return TicketPlaces.of(order.lines());
    }
    TicketPlaces before = cache.get(Version.of(order));
    return before == null ? computeAndCache(home, order, history.revisionsOf(order)) : before;
  }

  /** Returns the places of many changed orders by reference, reading each audit log once. */
  public Map<String, TicketPlaces> placesOf(Shard home, List<OrderView> changedOrders) {
    Map<String, TicketPlaces> places = new HashMap<>();
    List<OrderView> uncachedOrders = new ArrayList<>();
    for (OrderView order : changedOrders) {
      TicketPlaces orderPlaces = cache.get(Version.of(order));
      if (orderPlaces == null) {
        uncachedOrders.add(order);
      } else {
        places.put(order.reference(), orderPlaces);
      }
    }
    if (!uncachedOrders.isEmpty()) {
      Map<String, List<OrderRevision>> revisions = history.revisionsOf(uncachedOrders);
      for (OrderView order : uncachedOrders) {
        places.put(
            order.reference(),
            computeAndCache(home, order, revisions.getOrDefault(order.reference(), List.of())));
      }
    }
    return places;
  }

  /** Whether a ticket was given back, added or transferred since an order was booked. */
  public static boolean isChanged(OrderView order) {
    return order.corrections().count() > 0 || !order.annotations().tickets().transfers().isEmpty();
  }

  private TicketPlaces computeAndCache(Shard home, OrderView order, List<OrderRevision> revisions) {
    TicketPlaces places = computePlaces(home, order, revisions);
    cache.put(Version.of(order), places);
    return places;
  }

  private TicketPlaces computePlaces(Shard home, OrderView order, List<OrderRevision> revisions) {
    OrderRevisions orderRevisions =
        revisions.isEmpty()
            ? new OrderRevisions(0, order.lines(), 0, List.of())
            : OrderRevisions.of(order, revisions);
    List<Exchange> exchanges =
        orderRevisions.corrections().stream()
            .map(correction ->
                new Exchange(correction.wallMillis(), correction.returned(), correction.taken()))
            .toList();
    Areas areas =
        (event, object) ->
            Boolean.TRUE.equals(
                archive.readUnpurged(home, event, view -> view.venue().areaOf(object) >= 0));
    // The correction that ends an order is no exchange.
    int corrections = order.state().isBooked() ? order.corrections().count() : exchanges.size();
    return TicketPlaces.of(
        orderRevisions.originalLines(),
        exchanges,
        order.lines(),
        areas,
        order.annotations().tickets(),
        corrections);
  }
}
