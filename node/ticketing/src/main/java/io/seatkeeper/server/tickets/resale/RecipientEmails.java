package io.seatkeeper.server.tickets.resale;

import io.seatkeeper.server.mail.notifications.ContactMails;
import io.seatkeeper.server.mail.notifications.ContactMails.Draft;
import io.seatkeeper.server.mail.notifications.EventMessages;
import io.seatkeeper.server.mail.notifications.EventReminders;
import io.seatkeeper.server.mail.notifications.MailKinds;
import io.seatkeeper.server.mail.smtp.EmailBody;
import io.seatkeeper.server.mail.smtp.GreetingName;
import io.seatkeeper.server.orders.OrderMapper;
import io.seatkeeper.server.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.personaldata.store.MailAddress;
import io.seatkeeper.server.personaldata.store.MailOutbox.Waiting;
import io.seatkeeper.server.personaldata.store.TicketRecipientStore;
import io.seatkeeper.server.personaldata.store.TicketRecipientStore.Recipient;
import io.seatkeeper.server.personaldata.store.TicketRecipientStore.StoredRecipient;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.tickets.OrderEventDetails.EventDescription;
import io.seatkeeper.server.tickets.TicketBodies.Ticket;
import io.seatkeeper.server.tickets.resale.ResaleBodies.Transfer;
import io.seatkeeper.server.translations.EmailTexts;
import io.seatkeeper.server.translations.PageTexts;
import io.seatkeeper.server.translations.ResaleTexts;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Words the emails to recipients of transfers, from their tickets at the time of sending. */
record RecipientEmails(
    TicketRecipientStore recipients,
    TransferService transfers,
    EventMessages messages,
    PageTexts texts)
    implements ContactMails.Writer {

  private static final int ID_DIGITS = 16;

  /** Mail servers reject large emails. */
  private static final int MAX_LINKS = 100;

  /** A valid ticket or an invitation, with the path of its page. */
  private record Link(
      String event, String number, Transfer transfer, String path, OrderTicket ticket) {}

  @Override
  public @Nullable Draft compose(Waiting mail, String pages) {
    String subject = mail.mail().order();
    String kind = mail.mail().kind().substring(TransferService.MAIL.length());
    return recipients
        .findByOrder(mail.workspace(), mail.group(), subject.substring(ID_DIGITS))
        .stream()
        .filter(record -> record.recipient().outboxKey().equals(subject))
        .findFirst()
        .map(record ->
            kind.equals(RecipientNotifications.LINKS)
                ? draftLinkRecovery(record, pages)
                : composeKind(kind, mail.mail().number(), record, pages))
        .orElse(null);
  }

  private @Nullable Draft composeKind(
      String kind, long number, StoredRecipient record, String pages) {
    Recipient recipient = record.recipient();
    LoadedOrder order = transfers.orderOf(record);
    EventDescription event =
        order == null
            ? transfers.eventOf(record)
            : transfers.eventOf(order, transfers.ticketOf(order, recipient));
    if (event == null
        || (order == null && !kind.equals(MailKinds.UPDATED))
        || (kind.equals(MailKinds.REMINDER) && !EventReminders.isForStartOf(event, number))) {
      return null;
    }
    EmailTexts words = new EmailTexts(texts, recipient.language());
    Link link = ticketLink(record);
    if (EventMessages.isMessage(kind)) {
      return messages.draftEmail(
          record.workspace(),
          event,
          kind,
          recipient.mail(),
          pages + (link == null ? "/e/" + event.event() : link.path),
          words);
    }
    ResaleTexts resale = new ResaleTexts(words, event.name());
    EmailBody body =
        new EmailBody()
            .title(event.name(), event.show().picture())
            .paragraph(words.greeting(GreetingName.sanitise(recipient.nameOrEmpty())));
    if (link == null) {
      return draftTicketEnded(kind, recipient, event, resale, body);
    }
    Ticket ticket = transfers.ticketForEmail(link.ticket);
    String facts =
        ContactMails.formatEvent(event, words)
            + "\n"
            + link.transfer.displayedLabel()
            + words.accessibilitySuffix(ticket.accessibility());
    if (kind.equals(TransferService.INVITATION)) {
      body.paragraph(resale.transfer(link.transfer.sender()))
          .panel(facts)
          .button(resale.transferLinkLabel(), pages + link.path);
      // By ticket, so that a group's leader gets them all. MailGuard limits the order.
      return new Draft(
          recipient.mail(),
          words,
          resale.transferSubject(link.transfer.sender()),
          body,
          MailAddress.mailbox(recipient.mail()) + " " + link.number);
    }
    Wording text =
        switch (kind) {
          case MailKinds.UPDATED ->
              new Wording(words.updatedSubject(event.name()), resale.transferMoved());
          case MailKinds.CHANGED ->
              new Wording(words.changedSubject(event.name()), words.eventChangedIntro());
          case MailKinds.REMINDER ->
              new Wording(words.reminderSubject(event.name()), words.reminder());
          // Only ended signing keys cause a second one.
          default ->
              new Wording(
                  words.ticketsSubject(event.name()),
                  number > 1 ? words.reissuedLinkNotice() : resale.transferReceived());
        };
    body.paragraph(text.introduction).panel(facts).button(words.openLinkLabel(), pages + link.path);
    // Until the transfer is accepted, the code is the sender's.
    if (link.transfer.link() != null) {
      ContactMails.addQrCode(body, ticket, words);
    }
    List<Link> links =
        linksOfAddress(record).stream()
            .filter(other -> other.event.equals(link.event) && other.transfer.link() != null)
            .toList();
    if (links.size() > 1) {
      addLinks(body.paragraph(words.ticketLinksIntro()), links, pages);
    }
    return new Draft(recipient.mail(), words, text.subject, body, null);
  }

  private record Wording(String subject, String introduction) {}

  private static @Nullable Draft draftTicketEnded(
      String kind,
      Recipient recipient,
      EventDescription event,
      ResaleTexts resale,
      EmailBody body) {
    EmailTexts words = resale.emailTexts();
    String facts = ContactMails.formatEvent(event, words);
    var cancellation = event.cancellation();
    return switch (kind) {
      case RecipientNotifications.PASSED_ON ->
          new Draft(
              recipient.mail(),
              words,
              resale.acceptedSubject(),
              body.paragraph(resale.transferAccepted()).panel(facts),
              null);
      case MailKinds.UPDATED ->
          new Draft(
              recipient.mail(),
              words,
              cancellation == null
                  ? words.cancelledSubject(event.name())
                  : words.eventCancelledSubject(event.name()),
              body.paragraph(resale.transferCancelled())
                  .paragraph(cancellation == null ? "" : cancellation.note())
                  .panel(facts),
              null);
      default -> null;
    };
  }

  private @Nullable Draft draftLinkRecovery(StoredRecipient record, String pages) {
    String to = record.recipient().mail();
    EmailTexts words = new EmailTexts(texts, record.recipient().language());
    EmailBody body =
        new EmailBody()
            .paragraph(words.greeting(""))
            .paragraph(new ResaleTexts(words, "").receivedLinks());
    List<Link> links = linksOfAddress(record);
    addLinks(body, links, pages);
    return links.isEmpty()
        ? null
        : new Draft(
            to,
            words,
            words.ordersSubject(),
            body.paragraph(words.ordersIgnoreHint()),
            MailAddress.mailbox(to));
  }

  private static void addLinks(EmailBody body, List<Link> links, String pages) {
    links.forEach(link ->
        body.link(
            String.join(
                ", ", link.transfer.eventName(), link.transfer.displayedLabel(), link.number),
            pages + link.path));
  }

  /** Returns the links of all tickets sent to a recipient's address. */
  private List<Link> linksOfAddress(StoredRecipient record) {
    return recipients.findByAddress(record.workspace(), record.recipient().mail()).stream()
        .flatMap(other -> Stream.ofNullable(ticketLink(other)))
        .limit(MAX_LINKS)
        .toList();
  }

  private @Nullable Link ticketLink(StoredRecipient record) {
    Recipient recipient = record.recipient();
    LoadedOrder order = transfers.orderOf(record);
    OrderTicket ticket = order == null ? null : transfers.ticketOf(order, recipient);
    if (order == null
        || ticket == null
        || transfers.eventOf(order, ticket) == null
        || EventDirectory.isDeleted(ticket.order().event())) {
      return null;
    }
    Transfer transfer = transfers.describe(order, recipient);
    String invitation =
        OrderMapper.pagePath(recipient.event(), recipient.reference())
            + "/"
            + recipient.ticket()
            + "#transfer="
            + transfers.invitationKey(order, recipient);
    return new Link(
        ticket.order().event().key(),
        recipient.reference() + "-" + ticket.held().number(),
        transfer,
        Objects.requireNonNullElse(transfer.link(), invitation),
        ticket);
  }
}
