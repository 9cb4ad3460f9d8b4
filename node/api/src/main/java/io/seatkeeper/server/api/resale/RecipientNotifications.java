package io.seatkeeper.server.api.resale;

import io.seatkeeper.core.order.TicketHistory;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.server.api.context.EventMetadata;
import io.seatkeeper.server.api.context.WorkspaceScope;
import io.seatkeeper.server.api.mails.ContactMails;
import io.seatkeeper.server.api.mails.ContactMails.Draft;
import io.seatkeeper.server.api.mails.EventMessages;
import io.seatkeeper.server.api.mails.NotificationService;
import io.seatkeeper.server.api.orders.OrderMapper;
import io.seatkeeper.server.api.orders.OrderService;
import io.seatkeeper.server.api.orders.OrderService.Found;
import io.seatkeeper.server.api.resale.ResaleBodies.Transfer;
import io.seatkeeper.server.api.tickets.OrderEventDetails.Evening;
import io.seatkeeper.server.mail.EmailBody;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.ticketing.page.EmailTexts;
import io.seatkeeper.server.ticketing.page.PageTexts;
import io.seatkeeper.server.ticketing.personaldata.MailOutbox.Waiting;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore;
import io.seatkeeper.server.ticketing.personaldata.TicketRecipientStore;
import io.seatkeeper.server.ticketing.personaldata.TicketRecipientStore.Recipient;
import io.seatkeeper.server.ticketing.personaldata.TicketRecipientStore.Stored;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Emails the recipients of transfers: the invitation, changes to their ticket, and the event's
 * announcements.
 */
final class RecipientNotifications implements ContactMails.Writer, ContactMails.Audience {
  private static final String RECEIVED = "received";
  private static final int ID_DIGITS = 16;

  private final PersonalDataStore people;
  private final TicketRecipientStore recipients;
  private final OrderService orders;
  private final TransferService transfers;
  private final EventMessages messages;
  private final PageTexts texts;

  RecipientNotifications(
      PersonalDataStore people,
      OrderService orders,
      TransferService transfers,
      EventMessages messages,
      PageTexts texts) {
    this.people = people;
    this.recipients = new TicketRecipientStore(people);
    this.orders = orders;
    this.transfers = transfers;
    this.messages = messages;
    this.texts = texts;
  }

  @Override
  public void announce(EventMetadata event, String kind, long number) throws InterruptedException {
    for (Stored stored : recipients.ofGroup(event.workspace(), event.group())) {
      Recipient recipient = stored.recipient();
      Found order = recipient.notified().getOrDefault(kind, 0L) == number ? null : orderOf(stored);
      OrderTicket ticket =
          order == null || !TransferService.isAccepted(order, recipient)
              ? null
              : transfers.ticketOf(order, recipient);
      if (ticket != null && ticket.place().event() == event.number()) {
        people.change(transfers.notifying(stored, recipient, kind, number));
      }
    }
  }

  /**
   * Queues the emails that the tickets of some orders need now, and erases who has passed theirs
   * on.
   */
  void followTickets(ChangedOrders.Scope scope) throws InterruptedException {
    String reference = scope.reference();
    List<Stored> all =
        reference == null
            ? recipients.ofGroup(scope.workspace(), scope.group())
            : recipients.ofOrder(scope.workspace(), scope.group(), reference);
    for (Stored stored : all) {
      Recipient recipient = stored.recipient();
      Found order = orderOf(stored);
      if (order == null || !TransferService.isAccepted(order, recipient)) {
        continue;
      }
      TicketHistory history = order.order().marks().tickets();
      String place = TransferService.placeOf(transfers.ticketOf(order, recipient));
      if (history.transfers().stream()
          .anyMatch(next -> next.ordinal() == history.ordinalAfter(recipient.transfer()))) {
        people.change(List.of(stored.erased()));
      } else if (!place.equals(recipient.place())) {
        long number = recipient.notified().getOrDefault(NotificationService.UPDATED, 0L) + 1;
        people.change(
            transfers.notifying(
                stored,
                recipient.accepting(recipient.acceptedMillis(), place),
                NotificationService.UPDATED,
                number));
      } else if (!place.isEmpty() && !recipient.notified().containsKey(RECEIVED)) {
        people.change(transfers.notifying(stored, recipient, RECEIVED, 1));
      }
    }
  }

  /** The changes that make an event's recipients last until another time. */
  Stream<PersonalDataChange> keepingUntil(EventMetadata event, long endsWallMillis) {
    return recipients.ofGroup(event.workspace(), event.group()).stream()
        .filter(
            stored ->
                stored.recipient().event().equals(event.key())
                    && stored.endsWallMillis() != endsWallMillis)
        .map(stored -> stored.replacedBy(stored.recipient(), endsWallMillis));
  }

  private @Nullable Found orderOf(Stored stored) {
    try {
      return orders.find(
          WorkspaceScope.of(stored.workspace()),
          stored.recipient().event(),
          stored.recipient().reference());
    } catch (ProblemException e) {
      if (e.problem().status() == 404) {
        return null;
      }
      throw e;
    }
  }

  @Override
  public @Nullable Draft write(Waiting mail, String pages) {
    String subject = mail.mail().order();
    for (Stored stored :
        recipients.ofOrder(mail.workspace(), mail.group(), subject.substring(ID_DIGITS))) {
      Found order = subject.startsWith(stored.recipient().id()) ? orderOf(stored) : null;
      if (order != null) {
        return write(
            mail.mail().kind().substring(TransferService.MAIL.length()),
            order,
            stored.recipient(),
            pages);
      }
    }
    return null;
  }

  private @Nullable Draft write(String kind, Found order, Recipient recipient, String pages) {
    OrderTicket ticket = transfers.ticketOf(order, recipient);
    Evening event = transfers.eventOf(order, ticket);
    if (event == null || (ticket == null && !kind.equals(NotificationService.UPDATED))) {
      return null;
    }
    EmailTexts words = new EmailTexts(texts, recipient.language());
    EmailTexts.Resale resale = new EmailTexts.Resale(words, event.name());
    EmailBody body = new EmailBody().title(event.name()).paragraph(words.greeting(""));
    if (ticket == null) {
      var calledOff = event.calledOff();
      body.paragraph(resale.transferCancelled())
          .paragraph(calledOff == null ? "" : calledOff.note())
          .panel(ContactMails.facts(event, words));
      return new Draft(
          recipient.mail(),
          words,
          calledOff == null
              ? words.cancelledSubject(event.name())
              : words.calledOffSubject(event.name()),
          body,
          false);
    }
    Transfer transfer = transfers.describe(order, recipient);
    String facts = ContactMails.facts(event, words) + "\n" + transfer.displayedLabel();
    if (kind.equals(TransferService.INVITATION)) {
      String link =
          pages
              + OrderMapper.link(recipient.event(), recipient.reference())
              + "/"
              + recipient.ticket()
              + "#transfer="
              + transfers.keyOf(order, recipient);
      body.paragraph(resale.transfer()).panel(facts).button(resale.transferOpen(), link);
      return new Draft(recipient.mail(), words, resale.transferSubject(), body, true);
    }
    String link = pages + transfer.link();
    Wording text =
        switch (kind) {
          case RECEIVED ->
              new Wording(words.ticketsSubject(event.name()), resale.transferReceived());
          case NotificationService.UPDATED ->
              new Wording(words.updatedSubject(event.name()), resale.transferMoved());
          case NotificationService.CHANGED ->
              new Wording(words.changedSubject(event.name()), words.changed());
          case NotificationService.REMINDER ->
              new Wording(words.reminderSubject(event.name()), words.reminder());
          default -> null;
        };
    return text == null
        ? messages.draft(order.event().workspace(), event, kind, recipient.mail(), link, words)
        : new Draft(
            recipient.mail(),
            words,
            text.subject,
            body.paragraph(text.introduction).panel(facts).button(words.open(), link),
            false);
  }

  private record Wording(String subject, String introduction) {}
}
