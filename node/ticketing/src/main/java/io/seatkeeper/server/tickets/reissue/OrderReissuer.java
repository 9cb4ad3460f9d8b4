package io.seatkeeper.server.tickets.reissue;

import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.auth.CurrentApiKey;
import io.seatkeeper.server.mail.notifications.MailKinds;
import io.seatkeeper.server.mail.notifications.NotificationService;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.personaldata.store.Buyer;
import io.seatkeeper.server.personaldata.store.BuyerMail;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.personaldata.store.PersonalDataStore.StoredBuyer;
import io.seatkeeper.server.state.commands.FeatureVersionGuard;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.tickets.OrderLinks;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Withdraws an order's link, ticket links and codes, and emails new ones (ADR 0080). Not for event
 * loops.
 */
public final class OrderReissuer {
  private final OrderService orders;
  private final OrderLinks links;
  private final PersonalDataStore personalData;
  private final NotificationService notifications;
  private final Recipients recipients;

  /** The people to whom an order's tickets were transferred. */
  @FunctionalInterface
  public interface Recipients {
    void resendTickets(LoadedOrder order) throws InterruptedException;
  }

  public OrderReissuer(
      OrderService orders,
      PersonalDataStore personalData,
      NotificationService notifications,
      Recipients recipients,
      TimeSource time) {
    this.orders = orders;
    this.links = new OrderLinks(orders, personalData, time);
    this.personalData = personalData;
    this.notifications = notifications;
    this.recipients = recipients;
  }

  /**
   * Reissues an order if its signing key has ended, and emails everybody who has had its tickets or
   * payment instructions. A repeated call with the same snapshot of the order reissues it only
   * once.
   */
  void replaceEndedKey(LoadedOrder order) throws InterruptedException {
    if (order.keys().hasEndedKey(order.order())) {
      links.replaceKeys(order, queueEmails(order));
    }
  }

  /**
   * Reissues an order at the request of staff, and emails its buyer.
   *
   * @throws ProblemException before feature version 31
   */
  void reissue(LoadedOrder loadedOrder) throws InterruptedException {
    FeatureVersionGuard.requireFeature(
        loadedOrder.event().shard(), VersionedFeature.ORDER_REISSUES);
    OrderView view = loadedOrder.order();
    personalData.catchUp(view.workspace());
    LoadedOrder order =
        complete(loadedOrder, personalData.buyer(view.workspace(), view.group(), view.reference()));
    var _ = links.advanceTo(order, queueEmails(order));
  }

  /**
   * Queues the emails of an order's next generation, and returns its number. They come first,
   * because they complete the reissue if this node fails.
   */
  private int queueEmails(LoadedOrder order) throws InterruptedException {
    int generation = order.order().link().generation() + 1;
    resendTransferredTickets(order);
    notifications.queueReissue(order, generation);
    return generation;
  }

  /** Only an ended key affects them, and the order no longer shows that after any reissue. */
  private void resendTransferredTickets(LoadedOrder order) throws InterruptedException {
    if (order.keys().hasEndedKey(order.order())) {
      recipients.resendTickets(order);
    }
  }

  /** Completes a reissue that a buyer's record has begun. */
  public LoadedOrder complete(LoadedOrder order, @Nullable StoredBuyer buyer)
      throws InterruptedException {
    return buyer == null ? order : links.advanceTo(order, buyer.buyer().linkGeneration());
  }

  /**
   * Stores a buyer, and reissues the order if another address has its link. The caller that has
   * presented the old key may then see the new one.
   *
   * @param order the result of {@link #complete}
   * @param before the record that is replaced; null for none
   * @return the order with its current link
   */
  public LoadedOrder saveBuyer(
      LoadedOrder order, @Nullable StoredBuyer before, Buyer buyer, long endsWallMillis)
      throws InterruptedException {
    EventMetadata event = order.event();
    if (before != null && buyer.mail().isEmpty()) {
      beforeErasure(event.workspace(), before);
    }
    boolean reissues = needsReissue(order, before, buyer.mail());
    if (reissues) {
      resendTransferredTickets(order);
    }
    int generation = order.order().link().generation() + (reissues ? 1 : 0);
    personalData.saveBuyer(
        event.workspace(),
        event.group(),
        before == null ? 0 : before.revision(),
        endsWallMillis,
        (reissues ? buyer.withMails(List.of()) : buyer).withGeneration(generation));
    if (!reissues) {
      return order;
    }
    CurrentApiKey.grantGeneration(event.group(), buyer.order(), generation);
    // The queued email completes the reissue if this node fails.
    notifications.queueDueMails(order);
    return links.advanceTo(order, generation);
  }

  private boolean needsReissue(LoadedOrder order, @Nullable StoredBuyer before, String mail) {
    String oldAddress = before == null ? "" : before.buyer().mail();
    if (mail.isEmpty() || mail.equalsIgnoreCase(oldAddress) || !OrderLinks.canChange(order)) {
      return false;
    }
    return order.order().link().recipientErased()
        || (before != null && hasLink(order, before.buyer()));
  }

  /** Whether the order's link may have been emailed to a buyer's address. */
  private boolean hasLink(LoadedOrder order, Buyer buyer) {
    if (buyer.mail().isEmpty() || !order.order().state().isPastCheckout()) {
      return buyer.mails().stream().anyMatch(BuyerMail::mayHaveArrived);
    }
    // The email with all links of an address is recorded with only one of its orders.
    return buyer.mails().stream().anyMatch(BuyerMail::mayHaveArrived)
        || personalData.index().buyersWithAddress(order.event().workspace(), buyer.mail()).stream()
            .anyMatch(other -> other.buyer().latestMail(MailKinds.ORDERS) != null);
  }

  /**
   * An erased buyer keeps the tickets. The order notes that its link is out, so that the next
   * address causes a reissue.
   */
  public void beforeErasure(String workspace, StoredBuyer buyer) throws InterruptedException {
    LoadedOrder order =
        orders.findIfReadable(workspace, buyer.buyer().event(), buyer.buyer().order());
    if (order != null && OrderLinks.canChange(order)) {
      LoadedOrder current = complete(order, buyer);
      if (current.order().state().isBooked() && hasLink(current, buyer.buyer())) {
        links.noteErasedRecipient(current);
      }
    }
  }
}
