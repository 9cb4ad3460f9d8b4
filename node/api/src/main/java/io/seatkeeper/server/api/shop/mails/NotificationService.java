package io.seatkeeper.server.api.shop.mails;

import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.api.inventory.context.WorkspaceScope;
import io.seatkeeper.server.api.shop.orders.BuyerRetentionPolicy;
import io.seatkeeper.server.api.shop.orders.OrderService;
import io.seatkeeper.server.api.shop.orders.OrderService.Found;
import io.seatkeeper.server.api.shop.tickets.TicketPlaceLookup;
import io.seatkeeper.server.mail.ActiveMailServer;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.ticketing.personaldata.Buyer;
import io.seatkeeper.server.ticketing.personaldata.BuyerMail;
import io.seatkeeper.server.ticketing.personaldata.MailOutbox;
import io.seatkeeper.server.ticketing.personaldata.MailOutbox.Addition;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore.Kept;
import io.seatkeeper.server.ticketing.ticket.TicketEligibility;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Queues emails to the buyers of orders. Not for event loops. */
public final class NotificationService {
  static final String TICKETS = "tickets";
  static final String RESERVATION = "reservation";
  static final String PAYMENT_REMINDER = "payment-reminder";
  public static final String UPDATED = "updated";
  static final String CANCELLED = "cancelled";
  public static final String CHANGED = "changed";
  public static final String REMINDER = "reminder";
  static final String CONFIRMATION = "confirmation";
  static final String TRANSFERRED = "transferred";
  static final String NOT_RESOLD = "not-resold";
  static final String ORDERS = "orders";

  /** An older change is not announced: it may be from before an upgrade added its email. */
  public static final Duration NEWS = Duration.ofDays(7);

  /** Buyers per log entry. */
  static final int BATCH = 100;

  private final OrderService orders;
  private final PersonalDataStore people;
  private final MailOutbox mail;
  private final BuyerRetentionPolicy policy;
  private final ActiveMailServer server;
  private final AbandonedMails abandoned;
  private final ContactMails contacts;
  private final TicketPlaceLookup places;

  /**
   * @param server without a mail server, no emails are queued
   */
  public NotificationService(
      OrderService orders,
      PersonalDataStore people,
      MailOutbox mail,
      BuyerRetentionPolicy policy,
      ActiveMailServer server,
      AbandonedMails abandoned,
      ContactMails contacts,
      TicketPlaceLookup places) {
    this.orders = orders;
    this.people = people;
    this.mail = mail;
    this.policy = policy;
    this.server = server;
    this.abandoned = abandoned;
    this.contacts = contacts;
    this.places = places;
  }

  public boolean sends() {
    return server.sends();
  }

  /**
   * Rejects a request that needs a mail server.
   *
   * @throws ProblemException when this node has none
   */
  public void requireServer() {
    if (!sends()) {
      throw Problem.of(
              ProblemCode.MAIL_NOT_POSSIBLE,
              "This node cannot send email. Set up a mail server in the box office's settings, or"
                  + " under 'mail' in the configuration.")
          .thrown();
    }
  }

  /** Queues the email that an order's state calls for, once. */
  public void look(Found found) throws InterruptedException {
    look(List.of(found));
  }

  /** Handles up to {@link #BATCH} orders in one log entry. */
  void look(List<Found> orders) throws InterruptedException {
    if (!sends()) {
      return;
    }
    Map<List<String>, Found> distinct = new LinkedHashMap<>();
    for (Found found : orders) {
      OrderView order = found.order();
      if (abandoned.release(order)) {
        distinct.put(List.of(order.workspace(), order.group(), order.reference()), found);
      }
    }
    boolean done = false;
    while (!done) {
      done = mail.queue(distinct.values().stream().flatMap(this::due).toList());
    }
  }

  private Stream<Addition> due(Found found) {
    Kept kept = buyerOf(found);
    OrderNotificationRule.Due due =
        kept == null ? null : OrderNotificationRule.due(found.order(), kept.buyer());
    boolean tooOld =
        due != null
            && OrderNotificationRule.isNotice(due.kind())
            && found
                .event()
                .shard()
                .read(
                    view ->
                        !VersionedFeature.TICKET_HOLDERS.isIn(view.behaviourVersion())
                            || due.number() < view.wallMillis() - NEWS.toMillis());
    return kept == null || due == null || tooOld
        ? Stream.empty()
        : Stream.of(addition(found, kept, due.kind(), due.number()));
  }

  /** Returns the marker for a buyer who gets no ticket email, but does get later ones. */
  public static BuyerMail ticketsHeldBack(Instant now) {
    return new BuyerMail(TICKETS, 0, BuyerMail.DROPPED, now.toString(), "");
  }

  public static boolean areTicketsHeldBack(Buyer buyer) {
    BuyerMail tickets = buyer.mail(TICKETS);
    return tickets != null && tickets.number() == 0;
  }

  /** Queues the ticket email, even if it was held back. */
  public void sendTickets(Found found) throws InterruptedException {
    var _ = write(found, TICKETS, 1);
  }

  private @Nullable Kept buyerOf(Found found) {
    EventMetadata metadata = found.event();
    return people.buyer(metadata.workspace(), metadata.group(), found.order().reference());
  }

  /**
   * Queues an email to an order's buyer, even if one of that kind was sent before.
   *
   * @param least the lowest number that the email may have
   * @return false if the buyer has no address
   */
  boolean write(Found found, String kind, long least) throws InterruptedException {
    while (true) {
      Kept kept = buyerOf(found);
      if (kept == null || kept.buyer().mail().isEmpty()) {
        return false;
      }
      BuyerMail before = kept.buyer().mail(kind);
      boolean waits = before != null && before.state().equals(BuyerMail.WAITING);
      long number = before == null ? least : Math.max(least, before.number() + 1);
      if (waits || announce(found, List.of(kept), kind, number)) {
        return true;
      }
    }
  }

  /**
   * Queues an email to every ticket holder of an event who has not had it. Buyers who pay later are
   * notified of changes too.
   *
   * @param number distinguishes it from other emails of its kind
   * @param wanted excludes buyers who need none
   * @return the number of recipients, including earlier ones
   */
  int writeToAll(EventMetadata metadata, String kind, long number, Predicate<Buyer> wanted)
      throws InterruptedException {
    List<Buyer> told = new ArrayList<>();
    List<Found> found = new ArrayList<>();
    List<Kept> batch = new ArrayList<>();
    for (Kept kept : buyersOf(metadata)) {
      Buyer buyer = kept.buyer();
      boolean asked = !buyer.mail().isEmpty() && wanted.test(buyer);
      Found order = asked ? bookedOf(metadata, buyer, kind) : null;
      if (order == null || OrderNotificationRule.awaitsConfirmation(order.order(), buyer)) {
        continue;
      }
      told.add(buyer);
      BuyerMail before = buyer.mail(kind);
      if (before != null && isSent(before, number)) {
        continue;
      }
      found.add(order);
      batch.add(kept);
      if (batch.size() == BATCH) {
        send(found, batch, kind, number);
      }
    }
    send(found, batch, kind, number);
    List<ContactMails.Holder> holders = contacts.holders(metadata, kind, told.stream());
    queue(
        holders.stream()
            .filter(holder -> holder.last() == null || holder.last().number() != number)
            .toList(),
        number);
    return told.size() + holders.size();
  }

  /**
   * The recipients of a message to an event's buyers: one order for each address that has tickets
   * or a reservation for the event. An order that has the message already stands for its address.
   *
   * @param untilWallMillis leaves out later orders
   * @param cancelledWallMillis when the event was cancelled, which adds those who lost their places
   *     since; otherwise the maximum
   */
  public List<Kept> audience(
      EventMetadata event, String kind, long untilWallMillis, long cancelledWallMillis) {
    Map<String, Kept> byAddress = new LinkedHashMap<>();
    List<OrderView> all = event.shard().read(view -> view.orders(event.number()));
    Set<String> leftEarlier = leftBefore(event, all, cancelledWallMillis);
    for (OrderView order : all) {
      Kept kept =
          order.state().isPastCheckout()
              ? people.buyer(event.workspace(), event.group(), order.reference())
              : null;
      if (kept == null || kept.buyer().mail().isEmpty()) {
        continue;
      }
      String address = PersonalDataStore.normalised(kept.buyer().mail());
      if (kept.buyer().mail(kind) != null) {
        byAddress.put(address, kept);
      } else if (order.openedWallMillis() <= untilWallMillis
          && (attends(order, event.number(), true)
              || (endedSince(order, kept.buyer(), cancelledWallMillis)
                  && !leftEarlier.contains(order.reference())))
          && !OrderNotificationRule.awaitsConfirmation(order, kept.buyer())) {
        byAddress.putIfAbsent(address, kept);
      }
    }
    return List.copyOf(byAddress.values());
  }

  /** The orders that have changed since a time, but had only other dates by then. */
  private Set<String> leftBefore(EventMetadata event, List<OrderView> all, long wallMillis) {
    List<OrderView> gone =
        all.stream()
            .filter(
                order ->
                    order.changedWallMillis() >= wallMillis
                        && order.lines().stream().noneMatch(line -> line.event() == event.number()))
            .toList();
    return places.of(event.shard(), gone).entrySet().stream()
        .filter(
            each ->
                each.getValue().returnedWallMillis(event.number()).orElse(wallMillis) < wallMillis)
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /** An order that ended earlier still changes when it is refunded. */
  private static boolean endedSince(OrderView order, Buyer buyer, long wallMillis) {
    BuyerMail told = buyer.mail(CANCELLED);
    return buyer.bought()
        && order.changedWallMillis() >= wallMillis
        && (told == null || Instant.parse(told.at()).toEpochMilli() >= wallMillis);
  }

  /** Queues an email to buyers. A batch in which one has changed is left for the next call. */
  public void queue(EventMetadata event, List<Kept> buyers, String kind)
      throws InterruptedException {

    for (List<Kept> batch : buyers.stream().gather(Gatherers.windowFixed(BATCH)).toList()) {
      var _ =
          mail.queue(
              batch.stream().map(kept -> new Addition(event.workspace(), kept, kind, 1)).toList());
    }
  }

  /** Queues an email to holders who are not buyers. */
  public void queue(List<ContactMails.Holder> holders, long number) throws InterruptedException {
    for (List<ContactMails.Holder> batch :
        holders.stream().gather(Gatherers.windowFixed(BATCH)).toList()) {
      people.change(
          batch.stream().flatMap(holder -> holder.queueing().apply(number).stream()).toList());
    }
  }

  /** Queues a further email of a kind, after those that the buyer has had. */
  void queueNext(String workspace, Kept buyer, String kind) throws InterruptedException {
    BuyerMail before = buyer.buyer().mail(kind);
    var _ =
        mail.queue(
            List.of(
                new Addition(workspace, buyer, kind, before == null ? 1 : before.number() + 1)));
  }

  /** A buyer who was moved to another date no longer attends the first. */
  private static boolean attends(OrderView order, int event, boolean withReservations) {
    return order.lines().stream().anyMatch(line -> line.event() == event)
        && (TicketEligibility.hasTickets(order)
            || (withReservations && OrderNotificationRule.isReserved(order)));
  }

  private List<Kept> buyersOf(EventMetadata event) {
    return event.shard().read(view -> view.orders(event.number())).stream()
        .map(order -> people.buyer(event.workspace(), event.group(), order.reference()))
        .flatMap(Stream::ofNullable)
        .toList();
  }

  /**
   * A restore rolls back the revisions that number change emails, but not the record of sent
   * emails. A reminder's number is the time of its event.
   */
  private boolean isSent(BuyerMail before, long number) {
    return abandoned.includes(before)
        ? before.kind().equals(REMINDER) && before.number() == number
        : before.number() >= number;
  }

  private @Nullable Found bookedOf(EventMetadata metadata, Buyer buyer, String kind) {
    try {
      Found found = orders.find(WorkspaceScope.of(metadata), buyer.event(), buyer.order());
      return found.event().group().equals(metadata.group())
              && attends(found.order(), metadata.number(), kind.equals(CHANGED))
          ? found
          : null;
    } catch (ProblemException e) {
      if (e.problem().status() == 404) {
        return null;
      }
      throw e;
    }
  }

  /** Queues and clears a batch; one by one if a buyer was modified concurrently. */
  private void send(List<Found> found, List<Kept> batch, String kind, long number)
      throws InterruptedException {
    if (!batch.isEmpty() && !announce(found.getFirst(), batch, kind, number)) {
      for (Found each : found) {
        write(each, kind, number);
      }
    }
    found.clear();
    batch.clear();
  }

  private boolean announce(Found found, List<Kept> buyers, String kind, long number)
      throws InterruptedException {
    return mail.queue(buyers.stream().map(kept -> addition(found, kept, kind, number)).toList());
  }

  /** The recipient of an email has bought, and gets the full retention period. */
  private Addition addition(Found found, Kept kept, String kind, long number) {
    String workspace = found.event().workspace();
    Kept longer =
        kept.buyer().bought()
            ? kept
            : new Kept(
                kept.group(),
                kept.revision(),
                found.order().reference().equals(kept.buyer().order())
                    ? policy.endWallMillis(found, true)
                    : policy.endWallMillis(workspace, kept.buyer().event(), true),
                kept.buyer().whoBought());
    return new Addition(workspace, longer, kind, number);
  }
}
