package io.seatkeeper.server.api.shop.resale;

import io.seatkeeper.core.order.TicketHistory;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.api.inventory.shows.EventCancellationStore;
import io.seatkeeper.server.api.inventory.watch.EventVisit;
import io.seatkeeper.server.api.shop.mails.ContactMails;
import io.seatkeeper.server.api.shop.mails.EventMessages;
import io.seatkeeper.server.api.shop.mails.NotificationService;
import io.seatkeeper.server.api.shop.orders.BuyerRetentionPolicy;
import io.seatkeeper.server.api.shop.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.ticketing.personaldata.BuyerMail;
import io.seatkeeper.server.ticketing.personaldata.MailState;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore;
import io.seatkeeper.server.ticketing.personaldata.TicketRecipientStore;
import io.seatkeeper.server.ticketing.personaldata.TicketRecipientStore.Recipient;
import io.seatkeeper.server.ticketing.personaldata.TicketRecipientStore.StoredRecipient;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which emails the recipients of transfers get. An address is told once, however many
 * tickets it has.
 */
final class RecipientNotifications implements ContactMails.Audience {

  static final String RECEIVED = "received";
  static final String PASSED_ON = "passed-on";
  static final String LINKS = "lost" + ContactMails.REQUESTED;

  /** Noted with the time at which the ticket was found to have ended. */
  private static final String ENDED = "ended";

  private final PersonalDataStore personalData;
  private final TicketRecipientStore recipients;
  private final TransferService transfers;
  private final BuyerRetentionPolicy retention;
  private final EventCancellationStore cancellations;
  private final TimeSource time;

  RecipientNotifications(
      PersonalDataStore personalData,
      TransferService transfers,
      BuyerRetentionPolicy retention,
      EventCancellationStore cancellations,
      TimeSource time) {
    this.personalData = personalData;
    this.recipients = new TicketRecipientStore(personalData);
    this.transfers = transfers;
    this.retention = retention;
    this.cancellations = cancellations;
    this.time = time;
  }

  @Override
  public List<ContactMails.Holder> ticketHolders(EventMetadata event, String kind) {
    long cancelled =
        EventMessages.isMessage(kind) || kind.isEmpty()
            ? cancellations.cancelledAtMillis(event)
            : Long.MAX_VALUE;
    Map<String, StoredRecipient> byAddress = new LinkedHashMap<>();
    for (StoredRecipient stored : recipients.findByGroup(event.workspace(), event.group())) {
      if (holdsTicket(stored, event, cancelled)) {
        byAddress.merge(
            normalisedAddress(stored),
            stored,
            BinaryOperator.maxBy(
                Comparator.comparing(
                    (StoredRecipient each) -> each.recipient().notified().getOrDefault(kind, 0L))));
      }
    }
    return byAddress.values().stream()
        .map(stored ->
            new ContactMails.Holder(
                normalisedAddress(stored),
                transfers.lastMail(stored, kind),
                number -> transfers.notificationChanges(stored, stored.recipient(), kind, number)))
        .toList();
  }

  private boolean holdsTicket(
      StoredRecipient stored, EventMetadata event, long cancelledWallMillis) {
    Recipient recipient = stored.recipient();
    LoadedOrder order = transfers.orderOf(stored);
    if (order == null || !TransferService.isAccepted(order, recipient)) {
      return false;
    }
    OrderTicket ticket = transfers.ticketOf(order, recipient);
    return ticket != null
        ? ticket.place().event() == event.number()
        : recipient.event().equals(event.key())
            && Math.min(
                    order.order().changedWallMillis(),
                    recipient.notified().getOrDefault(ENDED, Long.MAX_VALUE))
                >= cancelledWallMillis;
  }

  private static String normalisedAddress(StoredRecipient stored) {
    return PersonalDataStore.normaliseAddress(stored.recipient().mail());
  }

  /** Emails the holders of an order's transferred tickets their codes and links again. */
  void resendTickets(LoadedOrder order) throws InterruptedException {
    OrderView view = order.order();
    for (StoredRecipient stored :
        recipients.findByOrder(view.workspace(), view.group(), view.reference())) {
      Recipient recipient = stored.recipient();
      if (TransferService.isAccepted(order, recipient)
          && transfers.ticketOf(order, recipient) != null) {
        long number = recipient.notified().getOrDefault(RECEIVED, 0L) + 1;
        personalData.apply(transfers.notificationChanges(stored, recipient, RECEIVED, number));
      }
    }
  }

  @Override
  public void sendLinks(String workspace, String address, Duration pause)
      throws InterruptedException {
    List<StoredRecipient> all = recipients.findByAddress(workspace, address);
    if (!all.isEmpty()
        && all.stream()
            .allMatch(each ->
                time.millis() - each.recipient().notified().getOrDefault(LINKS, 0L)
                    > pause.toMillis())) {
      personalData.apply(
          transfers.notificationChanges(
              all.getFirst(), all.getFirst().recipient(), LINKS, time.millis()));
    }
  }

  /**
   * Follows an event once its group has recipients.
   *
   * @param waiting the orders in which an erasure waits for its email; the result replaces them
   */
  @Nullable Set<String> updateRecipients(EventVisit visit, @Nullable Set<String> waiting)
      throws InterruptedException {
    Set<String> references =
        waiting != null
            ? waiting
            : recipients.findByGroup(visit.workspace(), visit.group()).stream()
                .map(stored -> stored.recipient().reference())
                .collect(Collectors.toSet());
    if (visit.isArchived() || (waiting == null && references.isEmpty())) {
      return null;
    }
    Set<String> stillWaiting = new HashSet<>();
    Set<String> unchecked =
        Stream.concat(visit.findOrders(references).stream(), visit.changedOrders().stream())
            .map(OrderView::reference)
            .collect(Collectors.toCollection(LinkedHashSet::new));
    for (String reference : List.copyOf(unchecked)) {
      PeriodicTask.runLoggingFailure(
          "resale",
          () -> {
            if (!updateOrder(visit, reference)) {
              stillWaiting.add(reference);
            }
            unchecked.remove(reference);
          });
    }
    unchecked.forEach(failed -> visit.repeatOrderAt(failed, EventVisit.NEXT_ROUND));
    return stillWaiting;
  }

  /**
   * Queues the emails that the tickets of an order need now, and erases recipients who have passed
   * theirs on.
   *
   * @return false while an erasure waits for its email
   */
  private boolean updateOrder(EventVisit visit, String reference) throws InterruptedException {
    Set<List<Object>> notified = new HashSet<>();
    boolean done = true;
    for (StoredRecipient stored :
        recipients.findByOrder(visit.workspace(), visit.group(), reference)) {
      LoadedOrder order = transfers.orderOf(stored);
      if (order != null && hasPassedOn(order.order().annotations().tickets(), stored.recipient())) {
        done &= notifyThenErase(stored);
      } else if (order != null) {
        updateRecipient(stored, order, notified);
      }
    }
    return done;
  }

  private static boolean hasPassedOn(TicketHistory history, Recipient recipient) {
    int ordinal = history.ordinalAfter(recipient.transferId());
    return history.transfers().stream().anyMatch(next -> next.ordinal() == ordinal);
  }

  private boolean notifyThenErase(StoredRecipient stored) throws InterruptedException {
    BuyerMail last = transfers.lastMail(stored, PASSED_ON);
    boolean notified = last != null && last.state() != MailState.WAITING;
    if (last == null || notified) {
      personalData.apply(
          notified
              ? List.of(stored.eraseChange())
              : transfers.notificationChanges(stored, stored.recipient(), PASSED_ON, 1));
    }
    return notified;
  }

  private void updateRecipient(
      StoredRecipient stored, LoadedOrder order, Set<List<Object>> notified)
      throws InterruptedException {
    Recipient before = stored.recipient();
    boolean accepted = TransferService.isAccepted(order, before);
    if (!accepted && before.number() == null) {
      return;
    }
    OrderTicket ticket = transfers.ticketOf(order, before);
    Recipient now =
        before.withPlace(
            ticket == null ? before.event() : ticket.order().event().key(),
            accepted ? TransferService.placeKey(ticket) : before.place());
    if (accepted && ticket == null && !before.place().isEmpty()) {
      now = now.withNotification(ENDED, order.order().changedWallMillis());
    }
    String kind = dueMailKind(before, now, accepted, ticket != null);
    long ends =
        now.event().equals(before.event())
            ? stored.endsWallMillis()
            : retention.endWallMillis(stored.workspace(), now.event(), true);
    long number = kind == null ? 0 : before.notified().getOrDefault(kind, 0L) + 1;
    if (kind != null
        && notified.add(
            List.of(
                normalisedAddress(stored), now.reference(), now.event(), kind, ticket == null))) {
      personalData.apply(
          transfers.notificationChanges(
              new StoredRecipient(
                  stored.workspace(), stored.group(), stored.revision(), ends, before),
              now,
              kind,
              number));
    } else if (kind != null || !now.equals(before)) {
      personalData.apply(
          List.of(
              stored.replaceChange(kind == null ? now : now.withNotification(kind, number), ends)));
    }
  }

  /**
   * The kind of email that a change needs; null for none. An invitation is told only of its end.
   */
  private static @Nullable String dueMailKind(
      Recipient before, Recipient now, boolean accepted, boolean valid) {
    if (accepted && valid && !before.notified().containsKey(RECEIVED)) {
      return RECEIVED;
    }
    boolean changed =
        accepted
            ? !now.place().equals(before.place())
            : !valid && !before.notified().containsKey(NotificationService.UPDATED);
    return changed ? NotificationService.UPDATED : null;
  }

  /** Returns the changes that set the end of retention for an event's recipients. */
  Stream<PersonalDataChange> retentionChanges(EventMetadata event, long endsWallMillis) {
    return recipients.findByGroup(event.workspace(), event.group()).stream()
        .filter(stored ->
            stored.recipient().event().equals(event.key())
                && stored.endsWallMillis() != endsWallMillis)
        .map(stored -> stored.replaceChange(stored.recipient(), endsWallMillis));
  }
}
