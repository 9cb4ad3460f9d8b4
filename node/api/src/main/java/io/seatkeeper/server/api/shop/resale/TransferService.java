package io.seatkeeper.server.api.shop.resale;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.api.inventory.context.WorkspaceScope;
import io.seatkeeper.server.api.shop.mails.ContactMails;
import io.seatkeeper.server.api.shop.mails.NotificationService;
import io.seatkeeper.server.api.shop.orders.BuyerRetentionPolicy;
import io.seatkeeper.server.api.shop.orders.OrderOperations;
import io.seatkeeper.server.api.shop.orders.OrderService;
import io.seatkeeper.server.api.shop.orders.OrderService.Found;
import io.seatkeeper.server.api.shop.payments.DisputeStore;
import io.seatkeeper.server.api.shop.resale.ResaleBodies.Transfer;
import io.seatkeeper.server.api.shop.tickets.OrderEventDetails;
import io.seatkeeper.server.api.shop.tickets.OrderEventDetails.Evening;
import io.seatkeeper.server.api.shop.tickets.ResalePolicy;
import io.seatkeeper.server.api.shop.tickets.ScanStore;
import io.seatkeeper.server.api.shop.tickets.TicketAccess;
import io.seatkeeper.server.api.shop.tickets.TicketHolders;
import io.seatkeeper.server.api.shop.tickets.TicketPlaceLookup;
import io.seatkeeper.server.api.shop.tickets.TicketService;
import io.seatkeeper.server.charts.SeatLabelRowSplitter;
import io.seatkeeper.server.mail.GreetingName;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.text.Letterhead;
import io.seatkeeper.server.ticketing.personaldata.BuyerMail;
import io.seatkeeper.server.ticketing.personaldata.MailOutbox;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore;
import io.seatkeeper.server.ticketing.personaldata.QueuedEmail;
import io.seatkeeper.server.ticketing.personaldata.TicketRecipientStore;
import io.seatkeeper.server.ticketing.personaldata.TicketRecipientStore.Recipient;
import io.seatkeeper.server.ticketing.personaldata.TicketRecipientStore.Stored;
import io.seatkeeper.server.ticketing.personaldata.UndeliveredMails;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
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
final class TransferService {
  static final String MAIL = ContactMails.KIND + "transfer-";
  static final String INVITATION = "invitation" + ContactMails.REQUESTED;

  /** An acceptance that has not reached the order after this long has failed. */
  private static final long ACCEPTING_MILLIS = 60_000;

  /** A request for the same invitation within this time is a retry. */
  private static final long RESEND_MILLIS = 60_000;

  private final PersonalDataStore personalData;
  private final TimeSource time;
  private final OrderService orders;
  private final OrderOperations operations;
  private final BuyerRetentionPolicy retention;
  private final TicketPlaceLookup places;
  private final ScanStore scans;
  private final TicketService tickets;
  private final ResalePolicy resalePolicy;
  private final TicketAccess ticketAccess;
  private final TicketHolders holders;
  private final DisputeStore disputes;
  private final NotificationService mails;
  private final OrderEventDetails details;
  private final TicketRecipientStore recipients;
  private final SecureRandom random = new SecureRandom();

  TransferService(
      PersonalDataStore personalData,
      TimeSource time,
      OrderService orders,
      OrderOperations operations,
      BuyerRetentionPolicy retention,
      TicketPlaceLookup places,
      ScanStore scans,
      TicketService tickets,
      ResalePolicy resalePolicy,
      TicketAccess ticketAccess,
      TicketHolders holders,
      DisputeStore disputes,
      NotificationService mails,
      OrderEventDetails details) {
    this.personalData = personalData;
    this.time = time;
    this.orders = orders;
    this.operations = operations;
    this.retention = retention;
    this.places = places;
    this.scans = scans;
    this.tickets = tickets;
    this.resalePolicy = resalePolicy;
    this.ticketAccess = ticketAccess;
    this.holders = holders;
    this.disputes = disputes;
    this.mails = mails;
    this.details = details;
    this.recipients = new TicketRecipientStore(personalData);
  }

  /** Invites an address, in place of any other. */
  void send(OrderTicket ticket, String mail, String language, boolean byStaff)
      throws InterruptedException {
    requireTransferable(ticket);
    mails.requireServer();
    List<Stored> earlier = ticket.held().invitations();
    long now = time.millis();
    for (Stored same : earlier) {
      if (same.recipient().mail().equalsIgnoreCase(mail)) {
        BuyerMail last = lastMail(same, INVITATION);
        if (last == null || last.isMissed() || now - last.number() > RESEND_MILLIS) {
          personalData.change(notifying(same, same.recipient(), INVITATION, now, byStaff));
        }
        return;
      }
    }
    EventMetadata event = ticket.order().event();
    boolean numbered =
        VersionedFeature.TICKET_HOLDERS.isIn(event.shard().read(ShardView::behaviourVersion));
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
            numbered ? ticket.held().number() : null,
            null);
    Stored stored =
        new Stored(
            event.workspace(),
            event.group(),
            0,
            retention.endWallMillis(event.workspace(), event.key(), true),
            recipient);
    personalData.change(
        Stream.concat(
                cancelling(earlier).stream(),
                notifying(stored, recipient, INVITATION, now, byStaff).stream())
            .toList());
  }

  void catchUp(EventMetadata event) throws InterruptedException {
    personalData.catchUp(event.workspace());
  }

  void cancel(OrderTicket ticket) throws InterruptedException {
    personalData.change(cancelling(ticket.held().invitations()));
  }

  /** A recipient's latest email of a kind, dated by its number; null for none. */
  @Nullable BuyerMail lastMail(Stored stored, String kind) {
    Long number = stored.recipient().notified().get(kind);
    if (number == null) {
      return null;
    }
    MailOutbox outbox = new MailOutbox(personalData, time);
    String subject = stored.recipient().subject();
    String state =
        outbox.isQueued(stored.workspace(), stored.group(), MAIL + kind, subject)
            ? BuyerMail.WAITING
            : outbox.undelivered().has(stored.workspace(), stored.group(), MAIL + kind, subject)
                ? BuyerMail.REFUSED
                : BuyerMail.SENT;
    return new BuyerMail(kind, number, state, Instant.ofEpochMilli(number).toString(), "");
  }

  private List<PersonalDataChange> cancelling(List<Stored> invitations) {
    if (invitations.stream()
        .anyMatch(each -> time.millis() - each.recipient().acceptedMillis() < ACCEPTING_MILLIS)) {
      throw Problem.of(
              ProblemCode.TRANSFER_PENDING,
              "The recipient is accepting this ticket right now. Read the tickets again.")
          .thrown();
    }
    UndeliveredMails failures = new UndeliveredMails(personalData, time);
    List<PersonalDataChange> changes = new ArrayList<>();
    for (Stored each : invitations) {
      changes.add(each.erased());
      changes.addAll(failures.erasure(each.workspace(), each.group(), each.recipient().subject()));
    }
    return changes;
  }

  private void requireTransferable(OrderTicket ticket) {
    EventMetadata event = ticket.order().event();
    if (!resalePolicy.of(event).transfers()) {
      throw Problem.of(
              ProblemCode.RESALE_NOT_OFFERED,
              "Event " + event.key() + " does not allow transfers. Ask the organiser.")
          .thrown();
    }
    if (ticket.held().offered()) {
      throw Problem.of(Rejection.RETURN_PENDING, ticket.order().order().reference()).thrown();
    }
    ticket.requireUnencumbered(scans, disputes);
  }

  /** The changes that update a recipient and queue an email, which must be made together. */
  List<PersonalDataChange> notifying(Stored stored, Recipient next, String kind, long number) {
    return notifying(stored, next, kind, number, false);
  }

  private List<PersonalDataChange> notifying(
      Stored stored, Recipient next, String kind, long number, boolean byStaff) {
    QueuedEmail email =
        new QueuedEmail(next.event(), next.subject(), MAIL + kind, number, time.millis(), byStaff);
    return List.of(
        stored.replacedBy(next.notified(kind, number), stored.endsWallMillis()),
        MailOutbox.queueing(stored.workspace(), stored.group(), email, stored.endsWallMillis()));
  }

  String keyOf(Found order, Recipient recipient) {
    return order
        .keys()
        .mailCode(order.event().group(), recipient.reference(), "transfer/" + recipient.id());
  }

  Stored withKey(Found order, String ticket, @Nullable String key) {
    byte[] shown = Objects.requireNonNullElse(key, "").getBytes(StandardCharsets.UTF_8);
    return recipients
        .ofOrder(order.order().workspace(), order.order().group(), order.order().reference())
        .stream()
        .filter(each -> each.recipient().ticket().equals(ticket))
        .filter(
            each ->
                MessageDigest.isEqual(
                    keyOf(order, each.recipient()).getBytes(StandardCharsets.UTF_8), shown))
        .findFirst()
        .orElseThrow(TransferService::unknown);
  }

  /** The record is updated first, so that the sender's cancellation either wins or fails. */
  void accept(Found order, Stored invitation, String name) throws InterruptedException {
    Recipient recipient = invitation.recipient();
    if (isAccepted(order, recipient)) {
      return;
    }
    OrderTicket ticket = ticketOf(order, recipient);
    if (ticket == null) {
      throw unknown();
    }
    requireTransferable(ticket);
    personalData.change(
        List.of(
            invitation.replacedBy(
                recipient.accepting(time.millis(), name).at(recipient.event(), placeOf(ticket)),
                invitation.endsWallMillis())));
    operations.changeTicket(order, TicketAction.TRANSFER, ticket.place(), recipient.transfer());
  }

  static boolean isAccepted(Found order, Recipient recipient) {
    return order.order().marks().tickets().ordinalAfter(recipient.transfer()) >= 0;
  }

  /** The order of a recipient's ticket; null if it is gone. */
  @Nullable Found orderOf(Stored stored) {
    return orders.findOrNull(
        stored.workspace(), stored.recipient().event(), stored.recipient().reference());
  }

  /** The valid ticket that a recipient has or is invited to, under its own event; null for none. */
  @Nullable OrderTicket ticketOf(Found order, Recipient recipient) {
    OrderTicket ticket =
        OrderTicket.find(order, holders, places, held -> held.isOfTransfer(recipient.id()));
    Evening other =
        ticket == null || ticket.place().event() == order.event().number()
            ? null
            : eventOf(order, ticket);
    if (ticket == null || other == null) {
      return ticket;
    }
    EventMetadata event =
        orders.event(WorkspaceScope.of(order.event()), other.event(), recipient.reference());
    return new OrderTicket(
        new Found(event, order.order(), order.keys(), order.words(), order.logMillis()),
        ticket.held(),
        ticket.places());
  }

  /** Changes whenever the recipient needs to be told. */
  static String placeOf(@Nullable OrderTicket ticket) {
    return ticket == null ? "" : ticket.place().event() + "/" + ticket.place().object();
  }

  /** The event of a ticket, or else of its order; null if it is gone. */
  @Nullable Evening eventOf(Found order, @Nullable OrderTicket ticket) {
    return details
        .of(
            order.event(),
            List.of(ticket == null ? order.event().number() : ticket.place().event()))
        .stream()
        .findFirst()
        .orElse(null);
  }

  Transfer describe(Found order, Recipient recipient) {
    OrderTicket ticket = ticketOf(order, recipient);
    Evening event = eventOf(order, ticket);
    if (ticket == null || event == null) {
      throw unknown();
    }
    int object = ticket.place().object();
    Venue venue = ticket.order().event().venueWith(object);
    String link =
        isAccepted(order, recipient)
            ? ticketAccess.link(
                order.event(), recipient.reference(), order.order(), event.event(), ticket.place())
            : null;
    Letterhead house = tickets.letterhead(order.event());
    return new Transfer(
        event.name(),
        SeatLabelRowSplitter.label(venue.object(object)),
        link,
        link == null ? holderName(ticket) : "",
        event.show(),
        house.name(),
        house.logo());
  }

  private String holderName(OrderTicket ticket) {
    OrderView order = ticket.order().order();
    PersonalDataStore.Kept buyer =
        ticket.held().transferred()
            ? null
            : personalData.buyer(order.workspace(), order.group(), order.reference());
    return GreetingName.of(buyer == null ? ticket.held().recipientName() : buyer.buyer().name());
  }

  private static ProblemException unknown() {
    return Problem.of(
            ProblemCode.TRANSFER_UNKNOWN,
            "This transfer was cancelled, or its ticket is no longer valid. Ask the sender.")
        .thrown();
  }
}
