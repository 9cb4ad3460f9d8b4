package io.seatkeeper.server.mail.notifications;

import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.mail.limits.MailHolds;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.personaldata.store.Buyer;
import io.seatkeeper.server.personaldata.store.BuyerMail;
import io.seatkeeper.server.personaldata.store.MailState;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.personaldata.store.PersonalDataStore.StoredBuyer;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Queues an email to everybody who has a ticket for an event, once. Not for event loops. */
public record EventNotifications(
    NotificationService notifications,
    OrderService orders,
    PersonalDataStore personalData,
    MailHolds holds,
    ContactMails contacts) {
  /**
   * Queues an email to every ticket holder of an event who has not had it. Buyers who pay later are
   * notified of changes too.
   *
   * @param number distinguishes it from other emails of its kind
   * @param filter excludes buyers who need none
   * @return the number of recipients, including earlier ones
   */
  int queueForEvent(EventMetadata metadata, String kind, long number, Predicate<Buyer> filter)
      throws InterruptedException {
    List<Buyer> notifiedBuyers = new ArrayList<>();
    List<LoadedOrder> loadedOrders = new ArrayList<>();
    List<StoredBuyer> batch = new ArrayList<>();
    for (StoredBuyer record : buyersOf(metadata)) {
      Buyer buyer = record.buyer();
      boolean isRecipient = !buyer.mail().isEmpty() && filter.test(buyer);
      LoadedOrder order = isRecipient ? findBookedOrder(metadata, buyer, kind) : null;
      if (order == null || OrderNotificationRule.awaitsConfirmation(order.order(), buyer)) {
        continue;
      }
      notifiedBuyers.add(buyer);
      BuyerMail before = buyer.latestMail(kind);
      if (before != null && isSent(before, number)) {
        continue;
      }
      loadedOrders.add(order);
      batch.add(record);
      if (batch.size() == NotificationService.BATCH) {
        flushBatch(loadedOrders, batch, kind, number);
      }
    }
    flushBatch(loadedOrders, batch, kind, number);
    return notifiedBuyers.size() + queueForOtherHolders(metadata, kind, number, notifiedBuyers);
  }

  /** Returns the number of holders who are not among some buyers, including earlier recipients. */
  private int queueForOtherHolders(
      EventMetadata event, String kind, long number, List<Buyer> notifiedBuyers)
      throws InterruptedException {
    // A background task may change a holder's record at the same time, so a conflict reads again.
    while (true) {
      List<ContactMails.Holder> holders =
          contacts.nonBuyerHolders(event, kind, notifiedBuyers.stream());
      List<ContactMails.Holder> due =
          holders.stream()
              .filter(holder -> holder.last() == null || holder.last().number() != number)
              .toList();
      if (CommandDispatcher.tryRun(
          () -> {
            notifications.queueForHolders(due, number);
            return due;
          },
          Rejection.PAPER_CHANGED)) {
        return holders.size();
      }
    }
  }

  /** Emails an edition of an event's details to everybody whom it concerns, once. */
  public void announceChange(EventMetadata event, long edition) throws InterruptedException {
    var _ = queueForEvent(event, MailKinds.CHANGED, edition, _ -> true);
  }

  /** Emails an event's details to the people who hold tickets of some buyers' orders. */
  public void announceChangeToOtherHolders(EventMetadata event, List<Buyer> buyers)
      throws InterruptedException {
    if (!buyers.isEmpty()) {
      var _ = queueForOtherHolders(event, MailKinds.CHANGED, 1, buyers);
    }
  }

  /** The buyers whom a change of an event concerns. */
  public Stream<StoredBuyer> attendingBuyers(EventMetadata event) {
    return buyersOf(event).stream()
        .filter(stored -> findBookedOrder(event, stored.buyer(), MailKinds.CHANGED) != null);
  }

  /** Whether {@link #queueForEvent} may find somebody in an order who has not had a reminder. */
  boolean mayNeedReminder(
      EventMetadata event, OrderView order, long number, Predicate<Buyer> filter) {
    if (!order.annotations().tickets().transfers().isEmpty()) {
      return true;
    }
    StoredBuyer record =
        attendsEvent(order, event.number(), false)
            ? personalData.buyer(event.workspace(), event.group(), order.reference())
            : null;
    if (record == null || record.buyer().mail().isEmpty() || !filter.test(record.buyer())) {
      return false;
    }
    BuyerMail before = record.buyer().latestMail(MailKinds.REMINDER);
    return before == null || !isSent(before, number);
  }

  /** A buyer who was moved to another date no longer attends the first. */
  static boolean attendsEvent(OrderView order, int event, boolean withReservations) {
    return order.lines().stream().anyMatch(line -> line.event() == event)
        && (order.hasTickets() || (withReservations && OrderNotificationRule.isReserved(order)));
  }

  private List<StoredBuyer> buyersOf(EventMetadata event) {
    return event.shard().read(view -> view.orders(event.number())).stream()
        .map(order -> personalData.buyer(event.workspace(), event.group(), order.reference()))
        .flatMap(Stream::ofNullable)
        .toList();
  }

  /**
   * A restore rolls back the revisions that number change emails, but not the record of sent
   * emails. A reminder's number is the time of its event.
   */
  private boolean isSent(BuyerMail before, long number) {
    boolean counts = !holds.isAbandoned(before) && before.number() >= number;
    return before.kind().equals(MailKinds.REMINDER)
        ? before.number() == number || (counts && before.state() == MailState.SENT)
        : counts;
  }

  private @Nullable LoadedOrder findBookedOrder(EventMetadata metadata, Buyer buyer, String kind) {
    LoadedOrder loadedOrder = orders.findOrNull(metadata.workspace(), buyer.event(), buyer.order());
    return loadedOrder != null
            && loadedOrder.event().group().equals(metadata.group())
            && attendsEvent(loadedOrder.order(), metadata.number(), kind.equals(MailKinds.CHANGED))
        ? loadedOrder
        : null;
  }

  /** Queues and clears a batch; one by one if a buyer was modified concurrently. */
  private void flushBatch(
      List<LoadedOrder> loadedOrders, List<StoredBuyer> batch, String kind, long number)
      throws InterruptedException {
    if (!batch.isEmpty() && !notifications.tryQueue(loadedOrders.getFirst(), batch, kind, number)) {
      for (LoadedOrder order : loadedOrders) {
        notifications.queueForOrder(order, kind, number);
      }
    }
    loadedOrders.clear();
    batch.clear();
  }
}
