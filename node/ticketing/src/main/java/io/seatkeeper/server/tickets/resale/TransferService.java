package io.seatkeeper.server.tickets.resale;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.charts.drawing.SeatLabelRowSplitter;
import io.seatkeeper.server.mail.limits.MailGuard;
import io.seatkeeper.server.mail.notifications.ContactMails;
import io.seatkeeper.server.mail.notifications.NotificationService;
import io.seatkeeper.server.mail.smtp.GreetingName;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.orders.routes.OrderOperations;
import io.seatkeeper.server.payment.disputes.DisputeStore;
import io.seatkeeper.server.personaldata.retention.policy.BuyerRetentionPolicy;
import io.seatkeeper.server.personaldata.store.BuyerMail;
import io.seatkeeper.server.personaldata.store.MailOutbox;
import io.seatkeeper.server.personaldata.store.MailState;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.personaldata.store.QueuedEmail;
import io.seatkeeper.server.personaldata.store.TicketRecipientStore;
import io.seatkeeper.server.personaldata.store.TicketRecipientStore.Recipient;
import io.seatkeeper.server.personaldata.store.TicketRecipientStore.StoredRecipient;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import io.seatkeeper.server.state.pending.PendingDecisions;
import io.seatkeeper.server.text.Letterhead;
import io.seatkeeper.server.tickets.OrderEventDetails;
import io.seatkeeper.server.tickets.OrderEventDetails.EventDescription;
import io.seatkeeper.server.tickets.ResalePolicy;
import io.seatkeeper.server.tickets.TicketAccess;
import io.seatkeeper.server.tickets.TicketBodies.Ticket;
import io.seatkeeper.server.tickets.TicketHolders;
import io.seatkeeper.server.tickets.TicketService;
import io.seatkeeper.server.tickets.checkin.ScanStore;
import io.seatkeeper.server.tickets.resale.ResaleBodies.Transfer;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sends tickets to other people. The invitation is personal data; only its acceptance changes the
 * order, in one command that a retry finds done. Not for event loops.
 */
public final class TransferService {
  static final String MAIL = ContactMails.KIND + "transfer-";
  static final String INVITATION = "invitation" + ContactMails.REQUESTED;

  /** A request for the same invitation within this time is a retry. */
  private static final long RESEND_MILLIS = 60_000;

  private final PersonalDataStore personalData;
  private final TimeSource time;
  private final OrderService orders;
  private final OrderOperations operations;
  private final BuyerRetentionPolicy retention;
  private final ScanStore scans;
  private final TicketService tickets;
  private final ResalePolicy resalePolicy;
  private final TicketAccess ticketAccess;
  private final TicketHolders holders;
  private final DisputeStore disputes;
  private final PendingDecisions decisions;
  private final NotificationService notifications;
  private final MailGuard mailGuard;
  private final OrderEventDetails details;
  private final TicketRecipientStore recipients;
  private final SecureRandom random = new SecureRandom();

  TransferService(
      PersonalDataStore personalData,
      TimeSource time,
      OrderService orders,
      OrderOperations operations,
      BuyerRetentionPolicy retention,
      ScanStore scans,
      TicketService tickets,
      ResalePolicy resalePolicy,
      TicketAccess ticketAccess,
      TicketHolders holders,
      DisputeStore disputes,
      PendingDecisions decisions,
      NotificationService notifications,
      MailGuard mailGuard,
      OrderEventDetails details) {
    this.personalData = personalData;
    this.time = time;
    this.orders = orders;
    this.operations = operations;
    this.retention = retention;
    this.scans = scans;
    this.tickets = tickets;
    this.resalePolicy = resalePolicy;
    this.ticketAccess = ticketAccess;
    this.holders = holders;
    this.disputes = disputes;
    this.decisions = decisions;
    this.notifications = notifications;
    this.mailGuard = mailGuard;
    this.details = details;
    this.recipients = new TicketRecipientStore(personalData);
  }

  /** Invites an address, in place of any other. */
  void sendInvitation(OrderTicket ticket, String mail, String language, boolean byStaff)
      throws InterruptedException {
    requireTransferable(ticket);
    notifications.requireMailServer();
    List<StoredRecipient> invitations = ticket.held().invitations();
    long now = time.millis();
    for (StoredRecipient invitation : invitations) {
      if (invitation.recipient().mail().equalsIgnoreCase(mail)) {
        BuyerMail last = lastMail(invitation, INVITATION);
        if (last == null || last.isUndelivered() || now - last.number() > RESEND_MILLIS) {
          personalData.apply(
              notificationChanges(invitation, invitation.recipient(), INVITATION, now, byStaff));
        }
        return;
      }
    }
    EventMetadata event = ticket.order().event();
    Recipient recipient =
        new Recipient(
            mail,
            language,
            event.key(),
            ticket.order().order().reference(),
            HexFormat.of().toHexDigits(random.nextLong() | 1),
            ticket.place().name(),
            0,
            "",
            Map.of(),
            ticket.held().number(),
            null);
    StoredRecipient record =
        new StoredRecipient(
            event.workspace(),
            event.group(),
            0,
            retention.endWallMillis(event.workspace(), event.key(), true),
            recipient);
    CommandDispatcher.Attempt<StoredRecipient> invite =
        () -> {
          personalData.apply(
              Stream.concat(
                      cancellationChanges(invitations).stream(),
                      notificationChanges(record, recipient, INVITATION, now, byStaff).stream())
                  .toList());
          return record;
        };
    var _ = byStaff ? invite.run() : mailGuard.withNewAddress(ticket.order(), invite);
  }

  void catchUp(EventMetadata event) throws InterruptedException {
    personalData.catchUp(event.workspace());
  }

  void cancel(OrderTicket ticket) throws InterruptedException {
    personalData.apply(cancellationChanges(ticket.held().invitations()));
  }

  /** A recipient's latest email of a kind, dated by its number; null for none. */
  @Nullable BuyerMail lastMail(StoredRecipient record, String kind) {
    Long number = record.recipient().notified().get(kind);
    if (number == null) {
      return null;
    }
    MailOutbox outbox = new MailOutbox(personalData, time);
    String subject = record.recipient().outboxKey();
    MailState state =
        outbox.isQueued(record.workspace(), record.group(), MAIL + kind, subject)
            ? MailState.WAITING
            : outbox
                    .undelivered()
                    .hasFailed(record.workspace(), record.group(), MAIL + kind, subject)
                ? MailState.REFUSED
                : MailState.SENT;
    return new BuyerMail(kind, number, state, Instant.ofEpochMilli(number).toString(), "");
  }

  private List<PersonalDataChange> cancellationChanges(List<StoredRecipient> invitations) {
    if (invitations.stream().anyMatch(entry -> entry.recipient().isAccepting(time.millis()))) {
      throw Problem.of(
              ProblemCode.TRANSFER_PENDING,
              "The recipient is accepting this ticket right now. Read the tickets again.")
          .toException();
    }
    return recipients.erasureChanges(invitations, time);
  }

  private void requireTransferable(OrderTicket ticket) {
    EventMetadata event = ticket.order().event();
    if (!resalePolicy.currentSettings(event).transfers()) {
      throw Problem.of(
              ProblemCode.RESALE_NOT_OFFERED,
              "Event " + event.key() + " does not allow transfers. Ask the organiser.")
          .toException();
    }
    if (ticket.held().offered()) {
      throw Problem.of(Rejection.RETURN_PENDING, ticket.order().order().reference()).toException();
    }
    ticket.requireUnusedAndUndisputed(scans, disputes);
    ticket.requireNotOnHold(decisions);
  }

  /** The changes that update a recipient and queue an email, which must be made together. */
  public List<PersonalDataChange> notificationChanges(
      StoredRecipient record, Recipient next, String kind, long number) {
    return notificationChanges(record, next, kind, number, false);
  }

  private List<PersonalDataChange> notificationChanges(
      StoredRecipient record, Recipient next, String kind, long number, boolean byStaff) {
    QueuedEmail email =
        new QueuedEmail(
            next.event(), next.outboxKey(), MAIL + kind, number, time.millis(), byStaff);
    return List.of(
        record.replaceChange(next.withNotification(kind, number), record.endsWallMillis()),
        MailOutbox.enqueueChange(
            record.workspace(), record.group(), email, record.endsWallMillis()));
  }

  String invitationKey(LoadedOrder order, Recipient recipient) {
    return order
        .keys()
        .mailCode(order.event().group(), recipient.reference(), "transfer/" + recipient.id());
  }

  StoredRecipient findInvitation(LoadedOrder order, String ticket, @Nullable String key) {
    String linkKey = Objects.requireNonNullElse(key, "");
    return recipients
        .findByOrder(order.order().workspace(), order.order().group(), order.order().reference())
        .stream()
        .filter(record -> record.recipient().ticket().equals(ticket))
        .filter(record ->
            order
                .keys()
                .isMailCode(
                    order.event().group(),
                    record.recipient().reference(),
                    "transfer/" + record.recipient().id(),
                    linkKey))
        .findFirst()
        .orElseThrow(TransferService::unknownTransfer);
  }

  /** The record is updated first, so that the sender's cancellation either wins or fails. */
  void accept(LoadedOrder order, StoredRecipient invitation, String name)
      throws InterruptedException {
    Recipient recipient = invitation.recipient();
    if (isAccepted(order, recipient)) {
      return;
    }
    OrderTicket ticket = ticketOf(order, recipient);
    if (ticket == null) {
      throw unknownTransfer();
    }
    requireTransferable(ticket);
    personalData.apply(
        List.of(
            invitation.replaceChange(
                recipient
                    .withAcceptance(time.millis(), name)
                    .withPlace(recipient.event(), placeKey(ticket)),
                invitation.endsWallMillis())));
    operations.changeTicket(order, TicketAction.TRANSFER, ticket.place(), recipient.transferId());
  }

  public static boolean isAccepted(LoadedOrder order, Recipient recipient) {
    return order.order().annotations().tickets().ordinalAfter(recipient.transferId()) >= 0;
  }

  /** The order of a recipient's ticket; null if it is gone. */
  public @Nullable LoadedOrder orderOf(StoredRecipient record) {
    return orders.findOrNull(
        record.workspace(), record.recipient().event(), record.recipient().reference());
  }

  /** The valid ticket that a recipient has or is invited to, under its own event; null for none. */
  @Nullable OrderTicket ticketOf(LoadedOrder order, Recipient recipient) {
    OrderTicket ticket =
        OrderTicket.find(order, holders, candidate -> candidate.isOfTransfer(recipient.id()));
    EventDescription other =
        ticket == null || ticket.place().event() == order.event().number()
            ? null
            : eventOf(order, ticket);
    if (ticket == null || other == null) {
      return ticket;
    }
    EventMetadata event =
        orders.findEvent(WorkspaceScope.of(order.event()), other.event(), recipient.reference());
    return new OrderTicket(
        new LoadedOrder(event, order.order(), order.keys(), order.mapper(), order.logMillis()),
        ticket.held());
  }

  /** Changes whenever the recipient needs to be told. */
  static String placeKey(@Nullable OrderTicket ticket) {
    return ticket == null ? "" : ticket.place().event() + "/" + ticket.place().object();
  }

  /** The event of a ticket, or else of its order; null if it is gone. */
  @Nullable EventDescription eventOf(LoadedOrder order, @Nullable OrderTicket ticket) {
    return describeEvent(
        order.event(), ticket == null ? order.event().number() : ticket.place().event());
  }

  /** The event of a recipient whose order a restore has dropped; null if it is gone too. */
  @Nullable EventDescription eventOf(StoredRecipient record) {
    EventMetadata event =
        orders
            .events()
            .findOrNull(WorkspaceScope.of(record.workspace()), record.recipient().event());
    return event == null ? null : describeEvent(event, event.number());
  }

  private @Nullable EventDescription describeEvent(EventMetadata home, int event) {
    return details.describe(home, List.of(event)).stream().findFirst().orElse(null);
  }

  Ticket ticketForEmail(OrderTicket ticket) {
    return tickets.ticketForEmail(
        ticket.order().event(), ticket.order().order().reference(), ticket.place());
  }

  Transfer describe(LoadedOrder order, Recipient recipient) {
    OrderTicket ticket = ticketOf(order, recipient);
    EventDescription event = eventOf(order, ticket);
    if (ticket == null || event == null) {
      throw unknownTransfer();
    }
    int object = ticket.place().object();
    Venue venue = ticket.order().event().venueContaining(object);
    String link =
        isAccepted(order, recipient)
            ? ticketAccess.ticketLink(
                order.event(), recipient.reference(), order.order(), event.event(), ticket.place())
            : null;
    Letterhead letterhead = tickets.letterhead(order.event());
    return new Transfer(
        event.name(),
        SeatLabelRowSplitter.displayedLabel(venue.object(object)),
        link,
        link == null ? holderName(ticket) : "",
        event.show(),
        letterhead.name(),
        letterhead.logo());
  }

  private String holderName(OrderTicket ticket) {
    OrderView order = ticket.order().order();
    PersonalDataStore.StoredBuyer buyer =
        ticket.held().transferred()
            ? null
            : personalData.buyer(order.workspace(), order.group(), order.reference());
    return GreetingName.sanitise(
        buyer == null ? ticket.held().recipientName() : buyer.buyer().name());
  }

  private static ProblemException unknownTransfer() {
    return Problem.of(
            ProblemCode.TRANSFER_UNKNOWN,
            "This transfer was cancelled, or its ticket is no longer valid. Ask the sender.")
        .toException();
  }
}
