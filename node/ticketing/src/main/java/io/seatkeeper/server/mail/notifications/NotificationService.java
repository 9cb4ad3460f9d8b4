package io.seatkeeper.server.mail.notifications;

import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.server.mail.limits.MailHolds;
import io.seatkeeper.server.mail.smtp.ActiveMailServer;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.orders.conversion.IssuedFactsLookup;
import io.seatkeeper.server.personaldata.retention.policy.BuyerRetentionPolicy;
import io.seatkeeper.server.personaldata.store.Buyer;
import io.seatkeeper.server.personaldata.store.BuyerMail;
import io.seatkeeper.server.personaldata.store.MailOutbox;
import io.seatkeeper.server.personaldata.store.MailOutbox.Addition;
import io.seatkeeper.server.personaldata.store.MailState;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.personaldata.store.PersonalDataStore.StoredBuyer;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.state.events.EventMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Queues emails to the buyers of orders. Not for event loops. */
public final class NotificationService {
  /** An older change is not announced: it may be from before an upgrade added its email. */
  public static final Duration MAX_NOTICE_AGE = Duration.ofDays(7);

  /** Buyers per log entry. */
  public static final int BATCH = 100;

  private final OrderService orders;
  private final PersonalDataStore personalData;
  private final MailOutbox outbox;
  private final BuyerRetentionPolicy retention;
  private final ActiveMailServer server;
  private final MailHolds holds;
  private final ContactMails contacts;
  private final IssuedFactsLookup issued;

  /**
   * @param server without a mail server, no emails are queued
   */
  public NotificationService(
      OrderService orders,
      PersonalDataStore personalData,
      MailOutbox outbox,
      BuyerRetentionPolicy retention,
      ActiveMailServer server,
      MailHolds holds,
      ContactMails contacts,
      IssuedFactsLookup issued) {
    this.orders = orders;
    this.personalData = personalData;
    this.outbox = outbox;
    this.retention = retention;
    this.server = server;
    this.holds = holds;
    this.contacts = contacts;
    this.issued = issued;
  }

  public EventNotifications forEvents() {
    return new EventNotifications(this, orders, personalData, holds, contacts);
  }

  public MessageRecipients messageRecipients() {
    return new MessageRecipients(personalData, issued);
  }

  public boolean isMailEnabled() {
    return server.isEnabled();
  }

  /**
   * Rejects a request that needs a mail server.
   *
   * @throws ProblemException when this node has none
   */
  public void requireMailServer() {
    if (!isMailEnabled()) {
      throw Problem.of(
              ProblemCode.MAIL_NOT_POSSIBLE,
              "This node cannot send email. Set up a mail server in the box office's settings, or"
                  + " under 'mail' in the configuration.")
          .toException();
    }
  }

  /** Queues the email that an order's state calls for, once. */
  public void queueDueMails(LoadedOrder order) throws InterruptedException {
    queueDueMails(List.of(order));
  }

  /** Handles up to {@link #BATCH} orders in one log entry. */
  public void queueDueMails(List<LoadedOrder> orders) throws InterruptedException {
    if (!isMailEnabled()) {
      return;
    }
    Map<List<String>, LoadedOrder> distinctOrders = new LinkedHashMap<>();
    for (LoadedOrder loadedOrder : orders) {
      OrderView order = loadedOrder.order();
      if (holds.tryReleaseHold(order)) {
        distinctOrders.put(
            List.of(order.workspace(), order.group(), order.reference()), loadedOrder);
      }
    }
    boolean done = false;
    while (!done) {
      done = outbox.enqueue(distinctOrders.values().stream().flatMap(this::dueMail).toList());
    }
  }

  private Stream<Addition> dueMail(LoadedOrder loadedOrder) {
    if (loadedOrder.order().state() == OrderState.OPEN) {
      return Stream.empty();
    }
    StoredBuyer record = buyerOf(loadedOrder);
    OrderNotificationRule.DueMail dueMail =
        record == null ? null : OrderNotificationRule.dueMail(loadedOrder.order(), record.buyer());
    boolean tooOld =
        dueMail != null
            && OrderNotificationRule.isNotice(dueMail.kind())
            && dueMail.number()
                < loadedOrder.event().shard().read(ShardView::wallMillis)
                    - MAX_NOTICE_AGE.toMillis();
    return record == null || dueMail == null || tooOld
        ? Stream.empty()
        : Stream.of(outboxAddition(loadedOrder, record, dueMail.kind(), dueMail.number()));
  }

  /** Notifies the buyer of a later order or payment that will not be restored, once. */
  public void queueDiscardNotice(OrderView later, boolean live) throws InterruptedException {
    String workspace = later.workspace();
    while (isMailEnabled()) {
      StoredBuyer kept = personalData.buyer(workspace, later.group(), later.reference());
      if (kept == null) {
        return;
      }
      LoadedOrder restored = orders.findOrNull(workspace, kept.buyer().event(), later.reference());
      OrderNotificationRule.DueMail due =
          OrderNotificationRule.discardNotice(
              later, restored == null ? null : restored.order(), kept.buyer(), live);
      if (due == null
          || outbox.enqueue(List.of(new Addition(workspace, kept, due.kind(), due.number())))) {
        return;
      }
    }
  }

  /** Returns the marker for a buyer who gets no ticket email, but does get later ones. */
  public static BuyerMail heldBackMarker(Instant now) {
    return new BuyerMail(MailKinds.TICKETS, 0, MailState.DROPPED, now.toString(), "");
  }

  public static boolean areTicketsHeldBack(Buyer buyer) {
    BuyerMail tickets = buyer.latestMail(MailKinds.TICKETS);
    return tickets != null && tickets.number() == 0;
  }

  /** Queues the ticket email, even if it was held back. */
  public void sendTickets(LoadedOrder order) throws InterruptedException {
    var _ = queueForOrder(order, MailKinds.TICKETS, 1);
  }

  /** Records a reissue with the order's buyer, together with the email that has the new link. */
  public void queueReissue(LoadedOrder loadedOrder, int generation) throws InterruptedException {
    String workspace = loadedOrder.event().workspace();
    personalData.catchUp(workspace);
    for (StoredBuyer record = buyerOf(loadedOrder);
        record != null && record.buyer().linkGeneration() < generation;
        record = buyerOf(loadedOrder)) {
      StoredBuyer next =
          new StoredBuyer(
              record.group(),
              record.revision(),
              record.endsWallMillis(),
              record.buyer().withGeneration(generation));
      // What was emailed is replaced by email, even if that has to wait for a mail server.
      OrderNotificationRule.DueMail dueMail =
          isMailEnabled() || record.buyer().mails().stream().anyMatch(BuyerMail::mayHaveArrived)
              ? OrderNotificationRule.reissueMail(loadedOrder.order(), record.buyer())
              : null;
      if (outbox.enqueue(
          List.of(
              dueMail == null
                  ? new Addition(workspace, next, List.of())
                  : outboxAddition(loadedOrder, next, dueMail.kind(), dueMail.number())))) {
        return;
      }
    }
  }

  private @Nullable StoredBuyer buyerOf(LoadedOrder loadedOrder) {
    EventMetadata metadata = loadedOrder.event();
    return personalData.buyer(
        metadata.workspace(), metadata.group(), loadedOrder.order().reference());
  }

  /**
   * Queues an email to an order's buyer, even if one of that kind was sent before.
   *
   * @param minNumber the lowest number that the email may have
   * @return false if the buyer has no address
   */
  boolean queueForOrder(LoadedOrder order, String kind, long minNumber)
      throws InterruptedException {
    while (true) {
      StoredBuyer record = buyerOf(order);
      if (record == null || record.buyer().mail().isEmpty()) {
        return false;
      }
      // A reminder keeps its number, which is the start that it is for.
      BuyerMail before = kind.equals(MailKinds.REMINDER) ? null : record.buyer().latestMail(kind);
      boolean waits = before != null && before.state() == MailState.WAITING;
      long number = before == null ? minNumber : Math.max(minNumber, before.number() + 1);
      if (waits || tryQueue(order, List.of(record), kind, number)) {
        return true;
      }
    }
  }

  /** Queues an email to buyers. A batch in which one has changed is left for the next call. */
  public void queueForBuyers(EventMetadata event, List<StoredBuyer> buyers, String kind)
      throws InterruptedException {

    for (List<StoredBuyer> batch : buyers.stream().gather(Gatherers.windowFixed(BATCH)).toList()) {
      var _ =
          outbox.enqueue(
              batch.stream().map(kept -> new Addition(event.workspace(), kept, kind, 1)).toList());
    }
  }

  /** Queues an email to holders who are not buyers. */
  public void queueForHolders(List<ContactMails.Holder> holders, long number)
      throws InterruptedException {
    for (List<ContactMails.Holder> batch :
        holders.stream().gather(Gatherers.windowFixed(BATCH)).toList()) {
      personalData.apply(
          batch.stream().flatMap(holder -> holder.queueing().apply(number).stream()).toList());
    }
  }

  /** Queues a further email of a kind, after those that the buyer has had. */
  void queueNext(String workspace, StoredBuyer buyer, String kind) throws InterruptedException {
    BuyerMail before = buyer.buyer().latestMail(kind);
    var _ =
        outbox.enqueue(
            List.of(
                new Addition(workspace, buyer, kind, before == null ? 1 : before.number() + 1)));
  }

  boolean tryQueue(LoadedOrder order, List<StoredBuyer> buyers, String kind, long number)
      throws InterruptedException {
    return outbox.enqueue(
        buyers.stream().map(buyer -> outboxAddition(order, buyer, kind, number)).toList());
  }

  /** The recipient of an email has bought, and gets the full retention period. */
  private Addition outboxAddition(
      LoadedOrder loadedOrder, StoredBuyer record, String kind, long number) {
    String workspace = loadedOrder.event().workspace();
    StoredBuyer retainedBuyer =
        record.buyer().bought()
            ? record
            : new StoredBuyer(
                record.group(),
                record.revision(),
                loadedOrder.order().reference().equals(record.buyer().order())
                    ? retention.endWallMillis(loadedOrder, true)
                    : retention.endWallMillis(workspace, record.buyer().event(), true),
                record.buyer().asPaid());
    return new Addition(workspace, retainedBuyer, kind, number);
  }
}
