package io.seatkeeper.server.api.mails;

import io.seatkeeper.server.api.wiring.ApiContext;
import io.seatkeeper.server.api.wiring.ApiFeature;
import io.seatkeeper.server.api.documents.DocumentStore;
import io.seatkeeper.server.api.mailguard.MailGuard;
import io.seatkeeper.server.api.orders.OrderService;
import io.seatkeeper.server.api.orders.OrdersFeature;
import io.seatkeeper.server.api.payments.PaymentsFeature;
import io.seatkeeper.server.api.receipts.ReceiptsFeature;
import io.seatkeeper.server.api.shows.EventDetailsFeature;
import io.seatkeeper.server.api.texts.CustomTextsFeature;
import io.seatkeeper.server.api.tickets.OrderEventDetails;
import io.seatkeeper.server.api.tickets.TicketsFeature;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.scheduling.BackgroundBudget;
import io.seatkeeper.server.ticketing.mailworker.MailWorker;
import io.seatkeeper.server.ticketing.personaldata.MailOutbox;
import io.seatkeeper.server.ticketing.personaldata.MailRequests.Reminder;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore;
import java.time.Duration;
import java.util.Objects;

/** The routes and tasks for emails to buyers. */
public final class MailsFeature extends ApiFeature {
  public final NotificationService desk;
  public final MailGuard guard;
  public final AbandonedMails abandoned;
  public final OrderLinkRecovery lost;
  public final EventMessages messages;
  public final ContactMails contacts = new ContactMails();

  /**
   * The part that sends mails.
   *
   * @param handover how long a node that begins to send mail leaves it to the one before
   */
  public MailsFeature(
      ApiContext context,
      EventDetailsFeature shows,
      CustomTextsFeature texts,
      OrdersFeature feature,
      ReceiptsFeature receipts,
      PaymentsFeature money,
      TicketsFeature tickets,
      ApiKeyCache keys,
      Duration handover) {
    guard = new MailGuard(context.proxies(), keys, context.time());
    OrderService orders = feature.orders;
    PersonalDataStore people = context.personalData();
    MailOutbox book = new MailOutbox(people, context.time());
    abandoned = new AbandonedMails(context.restores(), people, book);
    desk =
        new NotificationService(
            orders,
            people,
            book,
            feature.times,
            context.mail(),
            abandoned,
            contacts,
            tickets.places);
    DocumentStore<Reminder> hours = context.stores().of(EventReminders.OVERRIDES);
    EventReminders reminders =
        new EventReminders(
            context.events(), shows.schedule, shows.calledOff, people, desk, hours, context.time());
    addRoutes(new MailEndpoints(orders, shows.book, desk, reminders).routes());
    addRoutes(new FailedMailEndpoints(people, book, desk).routes());
    lost = new OrderLinkRecovery(context.shards(), orders, people, book, contacts, context.time());
    EmailBranding branding = new EmailBranding(shows.profiles, receipts.sellers);
    messages = new EventMessages(context, branding, texts.texts.pages());
    MailTransport transport =
        new MailTransport(
            context.mail(),
            settings ->
                new OrderEmailComposer(
                    orders,
                    tickets.tickets,
                    money.ways,
                    new OrderEventDetails(context.archive(), shows.book, shows.calledOff),
                    people,
                    texts.texts.pages(),
                    settings,
                    new OrderLinksEmail(lost, shows.book, texts.texts.pages(), settings),
                    branding,
                    messages,
                    contacts,
                    guard,
                    context.restores()));
    BackgroundBudget.Share budget = context.background().share("mail");
    MailWorker worker =
        new MailWorker(
            transport::server,
            mail ->
                book.waits(mail)
                    ? transport.compose(Objects.requireNonNull(transport.way()), mail)
                    : null,
            budget);
    context.workers().handle(MailWorker.KIND, worker);
    OutboxSender outboxSender =
        new OutboxSender(
            book, abandoned, transport, context.workers(), handover, budget, context.time());
    OrderNotificationTask task =
        new OrderNotificationTask(context, feature, desk, reminders, outboxSender);
    onClose(task::close);
    schedule(task::start);
    schedule(lost::start);
    schedule(new PaymentReminders(context, feature, desk)::start);
    MailMetrics.watch(context.metrics(), outboxSender);
  }
}
