package io.seatkeeper.server.mail.notifications;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.auth.OrderKeys;
import io.seatkeeper.server.mail.limits.MailGuard;
import io.seatkeeper.server.mail.limits.MailHolds;
import io.seatkeeper.server.mail.limits.MailRateLimiter;
import io.seatkeeper.server.mail.smtp.EmailBody;
import io.seatkeeper.server.mail.smtp.EmailMessage;
import io.seatkeeper.server.mail.smtp.GreetingName;
import io.seatkeeper.server.mail.smtp.MailSettings;
import io.seatkeeper.server.orders.OrderBodies.Order;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.payment.paylater.PaymentMethods;
import io.seatkeeper.server.personaldata.store.Buyer;
import io.seatkeeper.server.personaldata.store.MailOutbox.Waiting;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.personaldata.store.PersonalDataStore.StoredBuyer;
import io.seatkeeper.server.personaldata.store.QueuedEmail;
import io.seatkeeper.server.route.KeyedLinks;
import io.seatkeeper.server.state.auditlog.Timeline;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import io.seatkeeper.server.tickets.OrderEventDetails;
import io.seatkeeper.server.tickets.OrderLinks;
import io.seatkeeper.server.tickets.TicketEligibility;
import io.seatkeeper.server.tickets.TicketService;
import io.seatkeeper.server.translations.EmailTexts;
import io.seatkeeper.server.translations.PageTexts;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/** Composes emails about orders from their state at the time of sending. */
public final class OrderEmailComposer {
  private static final Set<String> CAUSED_BY_BUYERS =
      Set.of(
          MailKinds.CONFIRMATION,
          MailKinds.RESERVATION,
          MailKinds.PAYMENT_REMINDER,
          MailKinds.CANCELLED,
          MailKinds.TICKETS);

  private final MailGuard mailGuard;
  private final OrderService orders;
  private final TicketEmails tickets;
  private final UnticketedEmails unticketed;
  private final PersonalDataStore personalData;
  private final PageTexts texts;
  private final MailSettings settings;
  private final OrderLinksEmail linksEmail;
  private final EmailBranding branding;
  private final EventMessages messages;
  private final Timeline timeline;
  private final OrderLinks links;
  private final ContactMails contacts;

  public OrderEmailComposer(
      OrderService orders,
      TicketService tickets,
      PaymentMethods methods,
      OrderEventDetails orderEventDetails,
      PersonalDataStore personalData,
      PageTexts texts,
      MailSettings settings,
      OrderLinksEmail linksEmail,
      EmailBranding branding,
      EventMessages messages,
      ContactMails contacts,
      MailGuard mailGuard,
      Timeline timeline,
      OrderLinks links,
      MailHolds holds) {
    this.links = links;
    this.orders = orders;
    this.personalData = personalData;
    this.texts = texts;
    this.settings = settings;
    this.linksEmail = linksEmail;
    this.branding = branding;
    this.messages = messages;
    this.contacts = contacts;
    this.mailGuard = mailGuard;
    this.timeline = timeline;
    this.tickets = new TicketEmails(tickets, orderEventDetails, settings);
    this.unticketed = new UnticketedEmails(methods, orderEventDetails, holds, settings);
  }

  /** Whether an email must wait, because its network or event has caused too many. */
  public boolean isHeldBack(Waiting waiting) {
    StoredBuyer record =
        CAUSED_BY_BUYERS.contains(waiting.mail().kind())
            ? personalData.buyer(waiting.workspace(), waiting.group(), waiting.mail().order())
            : null;
    String network = record == null ? null : record.buyer().network();
    OrderService.LoadedOrder loadedOrder =
        network == null ? null : findOrder(waiting.workspace(), waiting.mail());
    if (record == null || network == null || loadedOrder == null) {
      return false;
    }
    if (!record.buyer().unconfirmed()) {
      mailGuard.onAddressConfirmed(network, record.buyer().mail(), loadedOrder.event());
      return false;
    }
    // Test payments cost nothing, but a load test on the node's machine is no outsider. Live
    // tickets need a payment, a confirmed address or a request by staff.
    boolean exempt =
        loadedOrder.event().mode() == Mode.TEST
            ? network.equals(MailGuard.LOCAL)
            : waiting.mail().kind().equals(MailKinds.TICKETS)
                || (loadedOrder.order().wasCaptured() && !loadedOrder.order().isFree());
    return !exempt && !mailGuard.tryAdmitMail(network, record.buyer().mail(), loadedOrder.event());
  }

  /** The recipient of an email, and the limits that it counts towards. */
  public record Envelope(String to, List<String> limitKeys) {}

  /** The envelope of an email about one order, without composing it; null for any other. */
  public @Nullable Envelope envelope(Waiting waiting) {
    if (ContactMails.isToContact(waiting) || waiting.mail().kind().equals(MailKinds.ORDERS)) {
      return null;
    }
    StoredBuyer record =
        personalData.buyer(waiting.workspace(), waiting.group(), waiting.mail().order());
    OrderService.LoadedOrder order = findOrder(waiting.workspace(), waiting.mail());
    return record == null || order == null || record.buyer().mail().isEmpty()
        ? null
        : new Envelope(record.buyer().mail(), rateLimitKeys(order, waiting, record.buyer()));
  }

  /** Returns null if the email is no longer needed. */
  public @Nullable EmailMessage compose(Waiting waiting) {
    try {
      return composeBranded(waiting);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new CancellationException("The node is stopping.");
    }
  }

  private @Nullable EmailMessage composeBranded(Waiting waiting) throws InterruptedException {
    EmailMessage email =
        ContactMails.isToContact(waiting)
            ? contacts.compose(waiting, settings)
            : composeForBuyer(waiting);
    if (email != null) {
      branding.apply(email.body(), waiting.workspace(), new EmailTexts(texts, email.language()));
    }
    return email;
  }

  private @Nullable EmailMessage composeForBuyer(Waiting waiting) throws InterruptedException {
    QueuedEmail queuedEmail = waiting.mail();
    StoredBuyer record =
        personalData.buyer(waiting.workspace(), waiting.group(), queuedEmail.order());
    if (record == null || record.buyer().mail().isEmpty()) {
      return null;
    }
    Buyer buyer = record.buyer();
    if (queuedEmail.kind().equals(MailKinds.ORDERS)) {
      return linksEmail.compose(waiting, buyer, keys -> messageId(waiting, keys, 0));
    }
    OrderService.LoadedOrder loadedOrder = findOrder(waiting.workspace(), queuedEmail);
    if (queuedEmail.kind().equals(MailKinds.DISCARDED)) {
      // An order that stands was applied after all, or the provider has reported its payment.
      return loadedOrder != null && OrderNotificationRule.stands(loadedOrder.order())
          ? null
          : composeDiscardNotice(waiting, loadedOrder, buyer);
    }
    boolean cancelled = queuedEmail.kind().equals(MailKinds.CANCELLED);
    if (loadedOrder == null || (!cancelled && EventDirectory.isDeleted(loadedOrder.event()))) {
      return null;
    }
    int generation = loadedOrder.order().link().generation();
    if (generation < buyer.linkGeneration()) {
      var _ = links.advanceTo(loadedOrder, buyer.linkGeneration());
      return composeForBuyer(waiting);
    }
    EmailMessage email = composeAboutOrder(waiting, loadedOrder, buyer);
    return isStillAddressee(waiting, buyer, generation) ? email : composeForBuyer(waiting);
  }

  private EmailMessage composeDiscardNotice(
      Waiting waiting, OrderService.@Nullable LoadedOrder loadedOrder, Buyer buyer) {
    EmailTexts emailTexts = new EmailTexts(texts, buyer.language());
    EventMetadata event =
        orders.events().findOrNull(WorkspaceScope.of(waiting.workspace()), buyer.event());
    long number = waiting.mail().number();
    boolean remains = loadedOrder != null && TicketEligibility.awaitsPayment(loadedOrder.order());
    EmailDraft draft = unticketed.draftDiscarded(event, number, remains, buyer, emailTexts);
    boolean paid =
        number == OrderNotificationRule.DISCARDED_PAID
            && event != null
            && event.mode() != Mode.TEST;
    return new EmailMessage(
        messageId(waiting, orders.keysOf(waiting.workspace()), 0),
        buyer.mail(),
        draft.subject(),
        draft.text(),
        emailTexts.language(),
        null,
        "",
        null,
        rateLimitKeys(waiting, buyer, paid));
  }

  /**
   * The order and its buyer are in different logs, and a new link must not go to an old address.
   */
  private boolean isStillAddressee(Waiting waiting, Buyer buyer, int generation)
      throws InterruptedException {
    OrderService.LoadedOrder now = findOrder(waiting.workspace(), waiting.mail());
    return now == null
        || (now.order().link().generation() == generation && links.isAddressee(now.order(), buyer));
  }

  private @Nullable EmailMessage composeAboutOrder(
      Waiting waiting, OrderService.LoadedOrder loadedOrder, Buyer buyer) {
    QueuedEmail queuedEmail = waiting.mail();
    EmailTexts emailTexts = new EmailTexts(texts, buyer.language());
    EmailDraft draft =
        switch (queuedEmail.kind()) {
          case MailKinds.CANCELLED -> unticketed.draftOrderEnded(loadedOrder, buyer, emailTexts);
          case MailKinds.RESERVATION, MailKinds.PAYMENT_REMINDER ->
              unticketed.draftReservation(queuedEmail, loadedOrder, buyer, emailTexts);
          case String kind
              when kind.equals(MailKinds.CHANGED)
                  && OrderNotificationRule.isReserved(loadedOrder.order()) ->
              unticketed.draftReservation(queuedEmail, loadedOrder, buyer, emailTexts);
          case MailKinds.CONFIRMATION -> draftConfirmation(loadedOrder, buyer, emailTexts);
          case String kind when EventMessages.isMessage(kind) ->
              messages.draftEmail(queuedEmail, loadedOrder, buyer, emailTexts, settings.pages());
          default -> tickets.compose(queuedEmail, loadedOrder, buyer, emailTexts);
        };
    if (draft == null) {
      return null;
    }
    return new EmailMessage(
        messageId(waiting, loadedOrder.keys(), loadedOrder.order().link().generation()),
        buyer.mail(),
        draft.subject(),
        draft.text(),
        emailTexts.language(),
        draft.attachment(),
        queuedEmail.order() + ".pdf",
        draft.notifiedState(),
        rateLimitKeys(loadedOrder, waiting, buyer));
  }

  /**
   * A payment exempts an email from the limit by address, except in a test workspace, where it
   * costs nothing.
   */
  private static List<String> rateLimitKeys(
      OrderService.LoadedOrder loadedOrder, Waiting waiting, Buyer buyer) {
    return rateLimitKeys(
        waiting,
        buyer,
        loadedOrder.order().wasCaptured() && loadedOrder.event().mode() != Mode.TEST);
  }

  private static List<String> rateLimitKeys(Waiting waiting, Buyer buyer, boolean paid) {
    String order = MailRateLimiter.orderKey(waiting.group(), buyer.order());
    if (!buyer.unconfirmed() || OrderNotificationRule.isNotice(waiting.mail().kind())) {
      return List.of();
    }
    return paid ? List.of(order) : List.of(order, MailRateLimiter.addressKey(buyer.mail()));
  }

  /** Returns null if the order's event was purged. */
  private OrderService.@Nullable LoadedOrder findOrder(String workspace, QueuedEmail queuedEmail) {
    return orders.findOrNull(workspace, queuedEmail.event(), queuedEmail.order());
  }

  /**
   * Stable across retries, so that mail clients show the email once. Differs after a restore or a
   * reissue, which can reuse a number.
   */
  private String messageId(Waiting waiting, OrderKeys keys, int generation) {
    QueuedEmail queuedEmail = waiting.mail();
    int series = timeline.seriesAt(queuedEmail.since());
    String name =
        queuedEmail.kind()
            + "/"
            + queuedEmail.number()
            + (series == 0 ? "" : "/" + series)
            + (generation == 0 ? "" : "/reissue-" + generation);
    String domain = settings.from().substring(settings.from().lastIndexOf('@') + 1);
    return keys.mailId(waiting.group(), queuedEmail.order(), name) + "@" + domain;
  }

  static String greeting(Buyer buyer, EmailTexts emailTexts) {
    return emailTexts.greeting(GreetingName.sanitise(buyer.name()));
  }

  /**
   * Composes the request to confirm an address; null if it is no longer needed. Anybody can have
   * entered the address, so it contains no other user input.
   */
  private @Nullable EmailDraft draftConfirmation(
      OrderService.LoadedOrder loadedOrder, Buyer buyer, EmailTexts emailTexts) {
    OrderView order = loadedOrder.order();
    if (!order.hasTickets() || !OrderNotificationRule.awaitsConfirmation(order, buyer)) {
      return null;
    }
    Order document = loadedOrder.toBody(settings.pages());
    String code =
        loadedOrder.keys().mailCode(loadedOrder.event().group(), order.reference(), buyer.mail());
    // In the URL fragment, the code is not logged, and link scanners cannot confirm with it.
    String page = KeyedLinks.withFragment(document.url(), "mail=" + code);
    EmailBody body =
        new EmailBody()
            .title(document.eventName())
            .paragraph(emailTexts.greeting(""))
            .paragraph(emailTexts.confirmIntro())
            .button(emailTexts.confirmLinkLabel(), page)
            .paragraph(emailTexts.confirmIgnoreHint());
    return new EmailDraft(emailTexts.confirmSubject(document.eventName()), body, null, null);
  }
}
