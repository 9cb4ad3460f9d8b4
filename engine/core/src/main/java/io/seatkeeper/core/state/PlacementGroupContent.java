package io.seatkeeper.core.state;

import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.waitinglist.WaitingListSnapshot;
import java.util.List;

/**
 * The full content of a frozen placement group, which one shard exports and another activates.
 * Equal on every replica that applied the same index.
 *
 * @param epoch of the move
 * @param charts those that the events are pinned to, by workspace, key and version
 * @param events by number and in canonical form, including deleted ones; admission and purge
 *     deadlines are relative to the freeze
 * @param parked the group's holds, by token
 * @param ended tokens the shard knows to have been ended before their deadline, by token
 * @param orders by reference; deadlines are relative to the freeze
 * @param wallMillis the shard's latest wall time; 0 if its feature version does not track that
 * @param requests the cached outcomes of the group and of no group; their times are ages at the
 *     freeze, and their deadlines are relative to it
 */
public record PlacementGroupContent(
    String group,
    long epoch,
    List<ChartView> charts,
    List<EventStateSnapshot> events,
    List<ParkedToken> parked,
    List<ParkedToken> ended,
    List<OrderView> orders,
    long wallMillis,
    IdempotencyCacheSnapshot requests) {
  public PlacementGroupContent {
    charts = List.copyOf(charts);
    events = List.copyOf(events);
    parked = List.copyOf(parked);
    ended = List.copyOf(ended);
    orders = List.copyOf(orders);
  }

  /** Whether it uses orders, prices, sale states or token extensions. */
  public boolean usesSellingFeature() {
    return !orders.isEmpty()
        || wallMillis != 0
        || events.stream()
            .anyMatch(event ->
                !event.sale().equals(EventSale.OPEN) || !event.prices().equals(Prices.FREE))
        || parked.stream().anyMatch(token -> !token.lifecycle().equals(TokenLifecycle.NONE))
        || ended.stream().anyMatch(token -> !token.lifecycle().equals(TokenLifecycle.NONE));
  }

  public boolean hasEvictableRequests() {
    return requests.size() > requests.pinnedCount();
  }

  /** Whether an event has, or had, a waiting room. */
  public boolean hasRooms() {
    return events.stream().anyMatch(event -> !event.room().equals(WaitingRoomSnapshot.NONE));
  }

  /** Whether a waiting room has a beacon, several draws, or knows when one closed. */
  public boolean usesFairWaiting() {
    return events.stream().anyMatch(event -> !event.room().isLegacy());
  }

  /** Whether it has a waiting list, or a ticket that was offered for return or transferred. */
  public boolean hasResale() {
    return events.stream().anyMatch(event -> !event.waitingList().equals(WaitingListSnapshot.NONE))
        || orders.stream().anyMatch(order -> !order.annotations().tickets().changes().isEmpty());
  }

  public boolean hasDeletedEvents() {
    return events.stream().anyMatch(event -> !event.deletion().equals(Deletion.NONE));
  }

  /** Whether any order has a promo code, receipt, extension, failed refund or other annotation. */
  public boolean hasAnnotations() {
    return orders.stream()
        .anyMatch(order -> !order.annotations().isNone() || !order.ledger().reversals().isEmpty());
  }

  /** Whether any order has duplicate payments, partial refunds or corrections. */
  public boolean hasLedgers() {
    return orders.stream().anyMatch(order -> !order.ledger().isEmpty());
  }
}
