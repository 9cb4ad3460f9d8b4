package io.seatkeeper.server.mail.notifications;

import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.orders.conversion.IssuedFactsLookup;
import io.seatkeeper.server.personaldata.store.Buyer;
import io.seatkeeper.server.personaldata.store.BuyerMail;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.personaldata.store.PersonalDataStore.StoredBuyer;
import io.seatkeeper.server.state.events.EventMetadata;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Selects the buyers who get an organiser's message about an event. Not for event loops. */
public record MessageRecipients(PersonalDataStore personalData, IssuedFactsLookup issued) {
  /**
   * The recipients of a message to an event's buyers: one order for each address that has tickets
   * or a reservation for the event. An order that has the message already stands for its address.
   *
   * @param untilWallMillis leaves out later orders
   * @param cancelledWallMillis when the event was cancelled, which adds those who lost their places
   *     since; otherwise the maximum
   */
  public List<StoredBuyer> find(
      EventMetadata event, String kind, long untilWallMillis, long cancelledWallMillis) {
    Map<String, StoredBuyer> byAddress = new LinkedHashMap<>();
    List<OrderView> eventOrders = event.shard().read(view -> view.orders(event.number()));
    Set<String> leftEarlier = ordersMovedAwayBefore(event, eventOrders, cancelledWallMillis);
    for (OrderView order : eventOrders) {
      StoredBuyer record =
          order.state().isPastCheckout()
              ? personalData.buyer(event.workspace(), event.group(), order.reference())
              : null;
      if (record == null || record.buyer().mail().isEmpty()) {
        continue;
      }
      String address = PersonalDataStore.normaliseAddress(record.buyer().mail());
      if (record.buyer().latestMail(kind) != null) {
        byAddress.put(address, record);
      } else if (order.openedWallMillis() <= untilWallMillis
          && (EventNotifications.attendsEvent(order, event.number(), true)
              || (hasEndedSince(order, record.buyer(), cancelledWallMillis)
                  && !leftEarlier.contains(order.reference())))
          && !OrderNotificationRule.awaitsConfirmation(order, record.buyer())) {
        byAddress.putIfAbsent(address, record);
      }
    }
    return List.copyOf(byAddress.values());
  }

  /** The orders that have changed since a time, but had only other dates by then. */
  private Set<String> ordersMovedAwayBefore(
      EventMetadata event, List<OrderView> eventOrders, long wallMillis) {
    List<OrderView> movedOrders =
        eventOrders.stream()
            .filter(order ->
                order.changedWallMillis() >= wallMillis
                    && order.lines().stream().noneMatch(line -> line.event() == event.number()))
            .toList();
    return issued.factsOf(event.shard(), movedOrders).entrySet().stream()
        .filter(entry ->
            entry.getValue().returnedWallMillis(event.number()).orElse(wallMillis) < wallMillis)
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /** An order that ended earlier still changes when it is refunded. */
  private static boolean hasEndedSince(OrderView order, Buyer buyer, long wallMillis) {
    BuyerMail lastMail = buyer.latestMail(MailKinds.CANCELLED);
    return buyer.bought()
        && order.changedWallMillis() >= wallMillis
        && (lastMail == null || Instant.parse(lastMail.at()).toEpochMilli() >= wallMillis);
  }
}
