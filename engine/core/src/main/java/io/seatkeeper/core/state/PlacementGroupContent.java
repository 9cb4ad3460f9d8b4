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
 * @param events by number, deleted ones too, with everything in them in a fixed order; until when
 *     people who were let in may hold places, and deleted events stay, is how long after the freeze
 * @param parked what is held of the group, by token
 * @param ended tokens the shard knows to have been ended before their deadline, by token
 * @param orders of the group, by reference; their deadlines are how long after the freeze
 * @param wallMillis the latest wall time the shard has seen; 0 when its behaviour takes no care
 * @param requests what was answered to the group's requests, and to those of no group; the times
 *     are how long before the freeze, and deadlines in outcomes are how long after it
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

  /** Whether there is something in it that only orders and sale states bring. */
  public boolean sellsWithOrders() {
    return !orders.isEmpty()
        || wallMillis != 0
        || events.stream()
            .anyMatch(
                event ->
                    !event.sale().equals(EventSale.OPEN) || !event.prices().equals(Prices.FREE))
        || parked.stream().anyMatch(token -> !token.use().equals(TokenLifecycle.NONE))
        || ended.stream().anyMatch(token -> !token.use().equals(TokenLifecycle.NONE));
  }

  /** Whether it tells of outcomes that may be forgotten early. */
  public boolean hasLightRequests() {
    return requests.size() > requests.firmSize();
  }

  /** Whether an event has, or had, a waiting room. */
  public boolean hasRooms() {
    return events.stream().anyMatch(event -> !event.room().equals(WaitingRoomSnapshot.NONE));
  }

  /** Whether a waiting room has a beacon, several draws, or knows when one closed. */
  public boolean hasDatedDraws() {
    return events.stream().anyMatch(event -> !event.room().isPlain());
  }

  /** Whether it has a waiting list, or a ticket that was offered for return or transferred. */
  public boolean hasResale() {
    return events.stream().anyMatch(event -> !event.waitingList().equals(WaitingListSnapshot.NONE))
        || orders.stream().anyMatch(order -> !order.marks().tickets().changes().isEmpty());
  }

  /** Whether there are deleted events among them. */
  public boolean hasDeletedEvents() {
    return events.stream().anyMatch(event -> !event.deletion().equals(Deletion.NONE));
  }

  /** Whether orders have codes, receipts, more time, or refunds that came back. */
  public boolean hasMarks() {
    return orders.stream().anyMatch(order -> !order.marks().isNone());
  }

  /** Whether orders have second payments, or refunds of parts. */
  public boolean hasLedgers() {
    return orders.stream().anyMatch(order -> !order.ledger().isEmpty());
  }
}
