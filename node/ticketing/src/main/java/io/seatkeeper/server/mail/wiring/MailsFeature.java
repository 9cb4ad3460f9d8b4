package io.seatkeeper.server.mail.wiring;

import io.seatkeeper.server.accounting.receipts.ReceiptsFeature;
import io.seatkeeper.server.api.feature.ApiContext;
import io.seatkeeper.server.api.feature.ApiFeature;
import io.seatkeeper.server.appearance.AppearanceFeature;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.events.details.EventDetailsFeature;
import io.seatkeeper.server.mail.limits.MailGuard;
import io.seatkeeper.server.mail.limits.MailHolds;
import io.seatkeeper.server.mail.limits.OrderAddressQuota;
import io.seatkeeper.server.mail.notifications.ContactMails;
import io.seatkeeper.server.mail.notifications.EmailBranding;
import io.seatkeeper.server.mail.notifications.EventMessages;
import io.seatkeeper.server.mail.notifications.EventReminders;
import io.seatkeeper.server.mail.notifications.MailEndpoints;
import io.seatkeeper.server.mail.notifications.MailRequests.Reminder;
import io.seatkeeper.server.mail.notifications.NotificationService;
import io.seatkeeper.server.mail.notifications.OrderEmailComposer;
import io.seatkeeper.server.mail.notifications.OrderLinkRecovery;
import io.seatkeeper.server.mail.notifications.OrderLinksEmail;
import io.seatkeeper.server.mail.notifications.PaymentReminders;
import io.seatkeeper.server.mail.outbox.FailedMailEndpoints;
import io.seatkeeper.server.mail.outbox.MailMetrics;
import io.seatkeeper.server.mail.outbox.MailTransport;
import io.seatkeeper.server.mail.outbox.MailWorker;
import io.seatkeeper.server.mail.outbox.OrderNotificationTask;
import io.seatkeeper.server.mail.outbox.OutboxSender;
import io.seatkeeper.server.orders.routes.OrdersFeature;
import io.seatkeeper.server.payment.routes.PaymentsFeature;
import io.seatkeeper.server.personaldata.store.MailOutbox;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.scheduling.BackgroundBudget;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.tickets.OrderEventDetails;
import io.seatkeeper.server.tickets.OrderLinks;
import io.seatkeeper.server.tickets.wiring.TicketsFeature;
import io.seatkeeper.server.translations.custom.CustomTextsFeature;
import java.time.Duration;
import java.util.Objects;

/** The routes and tasks for emails to buyers. */
public final class MailsFeature extends ApiFeature {
  private final NotificationService notifications;
  private final MailGuard mailGuard;

  private final OrderLinkRecovery linkRecovery;
  private final EventMessages messages;
  private final ContactMails contactMails = new ContactMails();

  /**
   * @param handover how long a new sending node waits for the previous one to finish
   */
  public MailsFeature(
      ApiContext context,
      EventDetailsFeature details,
      CustomTextsFeature texts,
      AppearanceFeature appearance,
      OrdersFeature orders,
      ReceiptsFeature receipts,
      TicketsFeature tickets,
      PaymentsFeature payments,
      MailHolds holds,
      ApiKeyCache keys,
      Duration handover) {
    mailGuard =
        new MailGuard(
            context.proxies(),
            keys,
            new OrderAddressQuota(context.personalData(), orders.retention()),
            context.time());
    PersonalDataStore personalData = context.personalData();
    MailOutbox outbox = new MailOutbox(personalData, context.time());
    notifications =
        new NotificationService(
            orders.service(),
            personalData,
            outbox,
            orders.retention(),
            context.mail(),
            holds,
            contactMails,
            orders.issued());
    DocumentStore<Reminder> hours = context.stores().of(EventReminders.OVERRIDES);
    EventReminders reminders =
        new EventReminders(
            context.events(),
            context.shards(),
            details.store().documents(),
            details.cancellations(),
            details.undecided(),
            personalData,
            notifications,
            hours,
            context.time());
    addRoutes(
        new MailEndpoints(orders.service(), details.store(), notifications, reminders).routes());
    addRoutes(new FailedMailEndpoints(personalData, outbox, notifications).routes());
    linkRecovery =
        new OrderLinkRecovery(
            context.shards(), orders.service(), personalData, outbox, contactMails, context.time());
    EmailBranding branding = new EmailBranding(appearance.profiles(), receipts.sellers());
    messages = new EventMessages(context.stores(), branding, texts.pageTexts());
    MailTransport transport =
        new MailTransport(
            context.mail(),
            settings ->
                new OrderEmailComposer(
                    orders.service(),
                    tickets.service(),
                    payments.paymentMethods(),
                    new OrderEventDetails(
                        context.archive(), details.store(), details.cancellations()),
                    personalData,
                    texts.pageTexts(),
                    settings,
                    new OrderLinksEmail(linkRecovery, details.store(), texts.pageTexts(), settings),
                    branding,
                    messages,
                    contactMails,
                    mailGuard,
                    context.timeline(),
                    new OrderLinks(orders.service(), personalData, context.time()),
                    holds));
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
            holds,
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
            orders.service(),
            orders.orderSearch(),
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
                orders.unpaidSearch(),
                context.decisions(),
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
