package io.seatkeeper.server.api.shop.resale;

import io.seatkeeper.core.order.TicketHistory;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.api.inventory.shows.EventCancellationStore;
import io.seatkeeper.server.api.shop.mails.ContactMails;
import io.seatkeeper.server.api.shop.mails.EventMessages;
import io.seatkeeper.server.api.shop.mails.NotificationService;
import io.seatkeeper.server.api.shop.orders.BuyerRetentionPolicy;
import io.seatkeeper.server.api.shop.orders.OrderService.Found;
import io.seatkeeper.server.ticketing.personaldata.BuyerMail;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore;
import io.seatkeeper.server.ticketing.personaldata.TicketRecipientStore;
import io.seatkeeper.server.ticketing.personaldata.TicketRecipientStore.Recipient;
import io.seatkeeper.server.ticketing.personaldata.TicketRecipientStore.Stored;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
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

  private final PersonalDataStore people;
  private final TicketRecipientStore recipients;
  private final TransferService transfers;
  private final BuyerRetentionPolicy retention;
  private final EventCancellationStore cancellations;
  private final TimeSource time;

  RecipientNotifications(
      PersonalDataStore people,
      TransferService transfers,
      BuyerRetentionPolicy retention,
      EventCancellationStore cancellations,
      TimeSource time) {
    this.people = people;
    this.recipients = new TicketRecipientStore(people);
    this.transfers = transfers;
    this.retention = retention;
    this.cancellations = cancellations;
    this.time = time;
  }

  @Override
  public List<ContactMails.Holder> holders(EventMetadata event, String kind) {
    long cancelled =
        EventMessages.isMessage(kind) || kind.isEmpty()
            ? cancellations.wallMillis(event)
            : Long.MAX_VALUE;
    Map<String, Stored> byAddress = new LinkedHashMap<>();
    for (Stored stored : recipients.ofGroup(event.workspace(), event.group())) {
      if (holds(stored, event, cancelled)) {
        byAddress.merge(
            address(stored),
            stored,
            BinaryOperator.maxBy(
                Comparator.comparing(
                    (Stored each) -> each.recipient().notified().getOrDefault(kind, 0L))));
      }
    }
    return byAddress.values().stream()
        .map(
            stored ->
                new ContactMails.Holder(
                    address(stored),
                    transfers.lastMail(stored, kind),
                    number -> transfers.notifying(stored, stored.recipient(), kind, number)))
        .toList();
  }

  private boolean holds(Stored stored, EventMetadata event, long cancelledWallMillis) {
    Recipient recipient = stored.recipient();
    Found order = transfers.orderOf(stored);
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

  private static String address(Stored stored) {
    return PersonalDataStore.normalised(stored.recipient().mail());
  }

  @Override
  public void sendLinks(String workspace, String address, Duration pause)
      throws InterruptedException {
    List<Stored> all = recipients.withAddress(workspace, address);
    if (!all.isEmpty()
        && all.stream()
            .allMatch(
                each ->
                    time.millis() - each.recipient().notified().getOrDefault(LINKS, 0L)
                        > pause.toMillis())) {
      people.change(
          transfers.notifying(all.getFirst(), all.getFirst().recipient(), LINKS, time.millis()));
    }
  }

  /**
   * Queues the emails that the tickets of some orders need now, and erases recipients who have
   * passed theirs on.
   *
   * @return false while an erasure waits for its email
   */
  boolean followTickets(ChangedOrders.Scope scope) throws InterruptedException {
    String reference = scope.reference();
    Set<List<Object>> told = new HashSet<>();
    boolean done = true;
    for (Stored stored :
        reference == null
            ? recipients.ofGroup(scope.workspace(), scope.group())
            : recipients.ofOrder(scope.workspace(), scope.group(), reference)) {
      Found order = transfers.orderOf(stored);
      if (order != null && hasPassedOn(order.order().marks().tickets(), stored.recipient())) {
        done &= dismiss(stored);
      } else if (order != null) {
        follow(stored, order, told);
      }
    }
    return done;
  }

  private static boolean hasPassedOn(TicketHistory history, Recipient recipient) {
    int ordinal = history.ordinalAfter(recipient.transfer());
    return history.transfers().stream().anyMatch(next -> next.ordinal() == ordinal);
  }

  private boolean dismiss(Stored stored) throws InterruptedException {
    BuyerMail last = transfers.lastMail(stored, PASSED_ON);
    boolean told = last != null && !last.state().equals(BuyerMail.WAITING);
    if (last == null || told) {
      people.change(
          told
              ? List.of(stored.erased())
              : transfers.notifying(stored, stored.recipient(), PASSED_ON, 1));
    }
    return told;
  }

  private void follow(Stored stored, Found order, Set<List<Object>> told)
      throws InterruptedException {
    Recipient before = stored.recipient();
    boolean accepted = TransferService.isAccepted(order, before);
    if (!accepted && before.number() == null) {
      return;
    }
    OrderTicket ticket = transfers.ticketOf(order, before);
    Recipient now =
        before.at(
            ticket == null ? before.event() : ticket.order().event().key(),
            accepted ? TransferService.placeOf(ticket) : before.place());
    if (accepted && ticket == null && !before.place().isEmpty()) {
      now = now.notified(ENDED, order.order().changedWallMillis());
    }
    String kind = news(before, now, accepted, ticket != null);
    long ends =
        now.event().equals(before.event())
            ? stored.endsWallMillis()
            : retention.endWallMillis(stored.workspace(), now.event(), true);
    long number = kind == null ? 0 : before.notified().getOrDefault(kind, 0L) + 1;
    if (kind != null
        && told.add(List.of(address(stored), now.reference(), now.event(), kind, ticket == null))) {
      people.change(
          transfers.notifying(
              new Stored(stored.workspace(), stored.group(), stored.revision(), ends, before),
              now,
              kind,
              number));
    } else if (kind != null || !now.equals(before)) {
      people.change(
          List.of(stored.replacedBy(kind == null ? now : now.notified(kind, number), ends)));
    }
  }

  /**
   * The kind of email that a change needs; null for none. An invitation is told only of its end.
   */
  private static @Nullable String news(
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
  Stream<PersonalDataChange> keepingUntil(EventMetadata event, long endsWallMillis) {
    return recipients.ofGroup(event.workspace(), event.group()).stream()
        .filter(
            stored ->
                stored.recipient().event().equals(event.key())
                    && stored.endsWallMillis() != endsWallMillis)
        .map(stored -> stored.replacedBy(stored.recipient(), endsWallMillis));
  }
}
