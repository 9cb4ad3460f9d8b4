package io.seatkeeper.server.orders.checkout;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.orders.routes.OrderOperations;
import io.seatkeeper.server.personaldata.retention.policy.BuyerRetentionPolicy;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.personaldata.store.PersonalDataStore.StoredBuyer;
import io.seatkeeper.server.sales.seats.OnlineSaleGate;
import io.seatkeeper.server.state.events.EventMetadata;
import java.util.stream.Stream;

/**
 * Decides whether an order that is paid after its expiry is still wanted, and may still be sold.
 */
public record LateBookingRule(
    OrderService orders,
    PersonalDataStore personalData,
    CheckoutGuard checkout,
    OnlineSaleGate onlineSale,
    TimeSource time) {
  public boolean allows(EventMetadata event, String reference) {
    LoadedOrder order = orders.find(event, reference);
    StoredBuyer record = personalData.buyer(event.workspace(), event.group(), reference);
    String mail = record == null ? "" : record.buyer().mail();
    return !onlineSale.isClosed(event)
        && (mail.isEmpty()
            ? allowsWithoutAddress(order)
            : !hasOrderedAgain(order, mail) && checkout.isWithinLimit(order, mail));
  }

  /**
   * If the address has been erased, the buyer would not hear of the tickets, and may have others.
   */
  private boolean allowsWithoutAddress(LoadedOrder order) {
    return !checkout.needsAddress(order.event())
        && time.millis() - order.order().changedWallMillis()
            < BuyerRetentionPolicy.UNPAID.toMillis();
  }

  /** A buyer who has placed or paid another order since this one began does not want both. */
  private boolean hasOrderedAgain(LoadedOrder order, String mail) {
    String workspace = order.event().workspace();
    return personalData
        .index()
        .recordsWithAddress(workspace, PersonalDataStore.ORDER, mail)
        .stream()
        .map(PersonalDataStore.ORDER::parse)
        .filter(buyer -> order.eventKeys().contains(buyer.event()))
        .flatMap(
            buyer -> Stream.ofNullable(orders.findOrNull(workspace, buyer.event(), buyer.order())))
        .anyMatch(other ->
            other.order().changedWallMillis() > order.order().openedWallMillis()
                && OrderOperations.hasPlaces(other.order(), other.event().number()));
  }
}
