package io.seatkeeper.server.api.shop.mails;

import io.seatkeeper.server.api.inventory.documents.DocumentStore;
import io.seatkeeper.server.api.inventory.shows.EventCancellationStore;
import io.seatkeeper.server.api.inventory.shows.EventDetailsStore;
import io.seatkeeper.server.api.inventory.shows.OrganiserProfileStore;
import io.seatkeeper.server.api.inventory.undecided.LaterEventChanges;
import io.seatkeeper.server.api.inventory.wiring.ApiContext;
import io.seatkeeper.server.api.inventory.wiring.ApiFeature;
import io.seatkeeper.server.api.shop.mailguard.MailGuard;
import io.seatkeeper.server.api.shop.mailguard.OrderAddressQuota;
import io.seatkeeper.server.api.shop.orders.BuyerRetentionPolicy;
import io.seatkeeper.server.api.shop.orders.OrderSearch;
import io.seatkeeper.server.api.shop.orders.OrderService;
import io.seatkeeper.server.api.shop.orders.UnpaidOrderSearch;
import io.seatkeeper.server.api.shop.payments.PaymentMethods;
import io.seatkeeper.server.api.shop.receipts.SellerEndpoints;
import io.seatkeeper.server.api.shop.tickets.OrderEventDetails;
import io.seatkeeper.server.api.shop.tickets.OrderLinks;
import io.seatkeeper.server.api.shop.tickets.TicketPlaceLookup;
import io.seatkeeper.server.api.shop.tickets.TicketService;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.scheduling.BackgroundBudget;
import io.seatkeeper.server.ticketing.mailworker.MailWorker;
import io.seatkeeper.server.ticketing.page.PageTexts;
import io.seatkeeper.server.ticketing.personaldata.MailOutbox;
import io.seatkeeper.server.ticketing.personaldata.MailRequests.Reminder;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore;
import java.time.Duration;
import java.util.Objects;

/** The routes and tasks for emails to buyers. */
public final class MailsFeature extends ApiFeature {
  private final NotificationService notifications;
  private final MailGuard mailGuard;
  private final AbandonedMails abandonedMails;
  private final OrderLinkRecovery linkRecovery;
  private final EventMessages messages;
  private final ContactMails contactMails = new ContactMails();

  /**
   * @param handover how long a new sending node waits for the previous one to finish
   */
  public MailsFeature(
      ApiContext context,
      EventDetailsStore eventDetails,
      EventCancellationStore cancellations,
      OrganiserProfileStore profiles,
      PageTexts texts,
      OrderService orders,
      OrderSearch orderSearch,
      UnpaidOrderSearch unpaidSearch,
      BuyerRetentionPolicy retention,
      SellerEndpoints sellers,
      PaymentMethods paymentMethods,
      TicketPlaceLookup places,
      TicketService tickets,
      ApiKeyCache keys,
      Duration handover) {
    mailGuard =
        new MailGuard(
            context.proxies(),
            keys,
            new OrderAddressQuota(context.personalData(), retention),
            context.time());
    PersonalDataStore personalData = context.personalData();
    MailOutbox outbox = new MailOutbox(personalData, context.time());
    DocumentStore<LaterEventChanges> undecided = context.stores().of(LaterEventChanges.KIND);
    abandonedMails = new AbandonedMails(context.restores(), undecided, personalData, outbox);
    notifications =
        new NotificationService(
            orders,
            personalData,
            outbox,
            retention,
            context.mail(),
            abandonedMails,
            contactMails,
            places);
    DocumentStore<Reminder> hours = context.stores().of(EventReminders.OVERRIDES);
    EventReminders reminders =
        new EventReminders(
            context.events(),
            context.shards(),
            eventDetails.documents(),
            cancellations,
            undecided,
            personalData,
            notifications,
            hours,
            context.time());
    addRoutes(new MailEndpoints(orders, eventDetails, notifications, reminders).routes());
    addRoutes(new FailedMailEndpoints(personalData, outbox, notifications).routes());
    linkRecovery =
        new OrderLinkRecovery(
            context.shards(), orders, personalData, outbox, contactMails, context.time());
    EmailBranding branding = new EmailBranding(profiles, sellers);
    messages = new EventMessages(context.stores(), branding, texts);
    MailTransport transport =
        new MailTransport(
            context.mail(),
            settings ->
                new OrderEmailComposer(
                    orders,
                    tickets,
                    paymentMethods,
                    new OrderEventDetails(context.archive(), eventDetails, cancellations),
                    personalData,
                    texts,
                    settings,
                    new OrderLinksEmail(linkRecovery, eventDetails, texts, settings),
                    branding,
                    messages,
                    contactMails,
                    mailGuard,
                    context.restores(),
                    new OrderLinks(orders, personalData, context.time()),
                    abandonedMails));
    BackgroundBudget.Share budget = context.background().newDeliveryShare("mail");
    MailWorker worker =
        new MailWorker(
            transport::smtpClient,
            mail ->
                outbox.isStillQueued(mail)
                    ? transport.compose(Objects.requireNonNull(transport.currentSession()), mail)
                    : null,
            budget);
    context.workers().registerHandler(MailWorker.KIND, worker);
    OutboxSender outboxSender =
        new OutboxSender(
            outbox,
            abandonedMails,
            transport,
            context.workers(),
            handover,
            budget,
            context.time(),
            context.cells().moves());
    OrderNotificationTask task =
        new OrderNotificationTask(
            context.shards(),
            context.personalData(),
            context.time(),
            orders,
            orderSearch,
            notifications,
            reminders,
            outboxSender,
            context.cells().moves());
    onClose(task::close);
    schedule(task::start);
    schedule(linkRecovery::start);
    schedule(
        new PaymentReminders(
                context.catalogue(),
                context.personalData(),
                context.events(),
                context.time(),
                unpaidSearch,
                context.restores().laterSales(),
                notifications)
            ::start);
    MailMetrics.register(context.metrics(), outboxSender, task);
  }

  public NotificationService notifications() {
    return notifications;
  }

  public MailGuard mailGuard() {
    return mailGuard;
  }

  public AbandonedMails abandonedMails() {
    return abandonedMails;
  }

  public OrderLinkRecovery linkRecovery() {
    return linkRecovery;
  }

  public EventMessages messages() {
    return messages;
  }

  public ContactMails contactMails() {
    return contactMails;
  }
}
