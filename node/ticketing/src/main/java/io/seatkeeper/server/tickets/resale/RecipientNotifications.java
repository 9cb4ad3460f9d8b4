package io.seatkeeper.server.tickets.resale;

import io.seatkeeper.core.order.TicketHistory;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.events.cancellation.store.EventCancellationStore;
import io.seatkeeper.server.mail.notifications.ContactMails;
import io.seatkeeper.server.mail.notifications.EventMessages;
import io.seatkeeper.server.mail.notifications.MailKinds;
import io.seatkeeper.server.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.personaldata.retention.policy.BuyerRetentionPolicy;
import io.seatkeeper.server.personaldata.store.BuyerMail;
import io.seatkeeper.server.personaldata.store.MailState;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.personaldata.store.TicketRecipientStore;
import io.seatkeeper.server.personaldata.store.TicketRecipientStore.Recipient;
import io.seatkeeper.server.personaldata.store.TicketRecipientStore.StoredRecipient;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.watch.EventVisit;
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
    for (StoredRecipient record : recipients.findByGroup(event.workspace(), event.group())) {
      if (holdsTicket(record, event, cancelled)) {
        byAddress.merge(
            normalisedAddress(record),
            record,
            BinaryOperator.maxBy(
                Comparator.comparing((StoredRecipient storedRecipient) ->
                    storedRecipient.recipient().notified().getOrDefault(kind, 0L))));
      }
    }
    return byAddress.values().stream()
        .map(record ->
            new ContactMails.Holder(
                normalisedAddress(record),
                transfers.lastMail(record, kind),
                number -> transfers.notificationChanges(record, record.recipient(), kind, number)))
        .toList();
  }

  private boolean holdsTicket(
      StoredRecipient record, EventMetadata event, long cancelledWallMillis) {
    Recipient recipient = record.recipient();
    LoadedOrder order = transfers.orderOf(record);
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

  private static String normalisedAddress(StoredRecipient record) {
    return PersonalDataStore.normaliseAddress(record.recipient().mail());
  }

  /** Emails the holders of an order's transferred tickets their codes and links again. */
  void resendTickets(LoadedOrder order) throws InterruptedException {
    OrderView view = order.order();
    for (StoredRecipient record :
        recipients.findByOrder(view.workspace(), view.group(), view.reference())) {
      Recipient recipient = record.recipient();
      if (TransferService.isAccepted(order, recipient)
          && transfers.ticketOf(order, recipient) != null) {
        long number = recipient.notified().getOrDefault(RECEIVED, 0L) + 1;
        personalData.apply(transfers.notificationChanges(record, recipient, RECEIVED, number));
      }
    }
  }

  @Override
  public void sendLinks(String workspace, String address, Duration pause)
      throws InterruptedException {
    List<StoredRecipient> records = recipients.findByAddress(workspace, address);
    if (!records.isEmpty()
        && records.stream()
            .allMatch(record ->
                time.millis() - record.recipient().notified().getOrDefault(LINKS, 0L)
                    > pause.toMillis())) {
      personalData.apply(
          transfers.notificationChanges(
              records.getFirst(), records.getFirst().recipient(), LINKS, time.millis()));
    }
  }

  /**
   * Follows an event once its group has recipients.
   *
   * @param waitingOrders the orders in which an erasure waits for its email; the result replaces
   *     them
   */
  @Nullable Set<String> updateRecipients(EventVisit visit, @Nullable Set<String> waitingOrders)
      throws InterruptedException {
    Set<String> references =
        waitingOrders != null
            ? waitingOrders
            : recipients.findByGroup(visit.workspace(), visit.group()).stream()
                .map(record -> record.recipient().reference())
                .collect(Collectors.toSet());
    if (visit.isArchived() || (waitingOrders == null && references.isEmpty())) {
      return null;
    }
    Set<String> stillWaiting = new HashSet<>();
    Set<String> uncheckedOrders =
        Stream.concat(visit.findOrders(references).stream(), visit.changedOrders().stream())
            .map(OrderView::reference)
            .collect(Collectors.toCollection(LinkedHashSet::new));
    for (String reference : List.copyOf(uncheckedOrders)) {
      PeriodicTask.runLoggingFailure(
          "resale",
          () -> {
            if (!updateOrder(visit, reference)) {
              stillWaiting.add(reference);
            }
            uncheckedOrders.remove(reference);
          });
    }
    uncheckedOrders.forEach(failedOrder -> visit.repeatOrderAt(failedOrder, EventVisit.NEXT_ROUND));
    return stillWaiting;
  }

  /**
   * Queues the emails that the tickets of an order need now, and erases recipients who have passed
   * theirs on.
   *
   * @return false while an erasure waits for its email
   */
  private boolean updateOrder(EventVisit visit, String reference) throws InterruptedException {
    Set<List<Object>> notifiedKeys = new HashSet<>();
    boolean done = true;
    for (StoredRecipient record :
        recipients.findByOrder(visit.workspace(), visit.group(), reference)) {
      LoadedOrder order = transfers.orderOf(record);
      if (order != null && hasPassedOn(order.order().annotations().tickets(), record.recipient())) {
        done &= notifyThenErase(record);
      } else if (order != null) {
        updateRecipient(record, order, notifiedKeys);
      }
    }
    return done;
  }

  private static boolean hasPassedOn(TicketHistory history, Recipient recipient) {
    int ordinal = history.ordinalAfter(recipient.transferId());
    return history.transfers().stream().anyMatch(next -> next.ordinal() == ordinal);
  }

  private boolean notifyThenErase(StoredRecipient record) throws InterruptedException {
    BuyerMail last = transfers.lastMail(record, PASSED_ON);
    boolean notified = last != null && last.state() != MailState.WAITING;
    if (last == null || notified) {
      personalData.apply(
          notified
              ? List.of(record.eraseChange())
              : transfers.notificationChanges(record, record.recipient(), PASSED_ON, 1));
    }
    return notified;
  }

  private void updateRecipient(
      StoredRecipient record, LoadedOrder order, Set<List<Object>> notifiedKeys)
      throws InterruptedException {
    Recipient before = record.recipient();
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
            ? record.endsWallMillis()
            : retention.endWallMillis(record.workspace(), now.event(), true);
    long number = kind == null ? 0 : before.notified().getOrDefault(kind, 0L) + 1;
    if (kind != null
        && notifiedKeys.add(
            List.of(
                normalisedAddress(record), now.reference(), now.event(), kind, ticket == null))) {
      personalData.apply(
          transfers.notificationChanges(
              new StoredRecipient(
                  record.workspace(), record.group(), record.revision(), ends, before),
              now,
              kind,
              number));
    } else if (kind != null || !now.equals(before)) {
      personalData.apply(
          List.of(
              record.replaceChange(kind == null ? now : now.withNotification(kind, number), ends)));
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
            : !valid && !before.notified().containsKey(MailKinds.UPDATED);
    return changed ? MailKinds.UPDATED : null;
  }

  /** Returns the changes that set the end of retention for an event's recipients. */
  Stream<PersonalDataChange> retentionChanges(EventMetadata event, long endsWallMillis) {
    return recipients.findByGroup(event.workspace(), event.group()).stream()
        .filter(record ->
            record.recipient().event().equals(event.key())
                && record.endsWallMillis() != endsWallMillis)
        .map(record -> record.replaceChange(record.recipient(), endsWallMillis));
  }
}
