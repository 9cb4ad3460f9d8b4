package io.seatkeeper.server.tickets.resale;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.server.api.feature.ApiContext;
import io.seatkeeper.server.api.feature.ApiFeature;
import io.seatkeeper.server.events.details.EventDetailsFeature;
import io.seatkeeper.server.mail.wiring.MailsFeature;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.orders.checkout.CheckoutFeature;
import io.seatkeeper.server.orders.routes.OrdersFeature;
import io.seatkeeper.server.payment.routes.PaymentsFeature;
import io.seatkeeper.server.personaldata.store.TicketRecipientStore;
import io.seatkeeper.server.sales.prices.PricesFeature;
import io.seatkeeper.server.tickets.OrderEventDetails;
import io.seatkeeper.server.tickets.wiring.TicketsFeature;
import io.seatkeeper.server.translations.custom.CustomTextsFeature;
import java.util.List;

/** The routes, emails and task of waiting lists, returns and transfers. */
public final class ResaleFeature extends ApiFeature {
  private final RecipientNotifications recipients;
  private final TransferService transfers;

  public ResaleFeature(
      ApiContext context,
      PricesFeature prices,
      EventDetailsFeature details,
      CustomTextsFeature texts,
      OrdersFeature orders,
      TicketsFeature tickets,
      CheckoutFeature checkout,
      PaymentsFeature payments,
      MailsFeature mails) {
    OrderEventDetails orderEvents =
        new OrderEventDetails(context.archive(), details.store(), details.cancellations());
    WaitingContacts contacts = new WaitingContacts(context.personalData());
    WaitingListService lists =
        new WaitingListService(
            context.catalogue(),
            context.personalData(),
            context.events(),
            context.archive(),
            context.dispatcher(),
            context.leases(),
            context.time(),
            orders.service(),
            orders.retention(),
            tickets.resalePolicy(),
            orderEvents,
            contacts,
            payments.paymentMethods(),
            prices.promoCodes());
    ReturnService returns =
        new ReturnService(
            context.catalogue(),
            orders.service(),
            orders.operations(),
            tickets.scans(),
            tickets.resalePolicy(),
            tickets.holders(),
            payments.disputes(),
            context.decisions());
    orders.service().hooks().onPayment(returns::checkBeforePayment);
    transfers =
        new TransferService(
            context.personalData(),
            context.time(),
            orders.service(),
            orders.operations(),
            orders.retention(),
            tickets.scans(),
            tickets.service(),
            tickets.resalePolicy(),
            tickets.ticketAccess(),
            tickets.holders(),
            payments.disputes(),
            context.decisions(),
            mails.notifications(),
            mails.mailGuard(),
            orderEvents);

    recipients =
        new RecipientNotifications(
            context.personalData(),
            transfers,
            orders.retention(),
            details.cancellations(),
            context.time());
    mails
        .contactMails()
        .registerWriter(
            WaitingListService.MAIL,
            new WaitingListEmails(context.events(), lists, contacts, texts.pageTexts()));
    mails
        .contactMails()
        .registerWriter(
            TransferService.MAIL,
            new RecipientEmails(
                new TicketRecipientStore(context.personalData()),
                transfers,
                mails.messages(),
                texts.pageTexts()));
    mails.contactMails().addAudience(recipients);
    mails.contactMails().addAudience(new WaitingFans(lists, contacts, context.time()));
    addRoutes(
        new ResaleSettingsEndpoints(context.mail(), context.events(), tickets.resalePolicy(), lists)
            .routes());
    addRoutes(
        new WaitingListEndpoints(
                context.events(),
                lists,
                contacts,
                tickets.resalePolicy(),
                mails.notifications(),
                mails.mailGuard(),
                checkout.checkoutGuard())
            .routes());
    addRoutes(
        new TicketChangeEndpoints(
                orders.service(),
                tickets.ticketAccess(),
                tickets.holders(),
                returns,
                transfers,
                mails.mailGuard())
            .routes());
    schedule(
        new ResaleTask(
                context.shards(),
                context.personalData(),
                context.events(),
                context.time(),
                lists,
                contacts,
                returns,
                recipients,
                new OfferNotifications(
                    context.personalData(),
                    context.mail(),
                    context.time(),
                    lists,
                    contacts,
                    checkout.checkoutGuard(),
                    details.cancellations()),
                orders.retention(),
                () -> List.of(context.mail().isEnabled(), context.pageSale().test(Mode.LIVE)))
            ::start);
  }

  public void resendTickets(OrderService.LoadedOrder order) throws InterruptedException {
    recipients.resendTickets(order);
  }

  public TransferService transfers() {
    return transfers;
  }
}
