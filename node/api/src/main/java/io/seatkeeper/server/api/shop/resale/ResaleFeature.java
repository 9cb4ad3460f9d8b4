package io.seatkeeper.server.api.shop.resale;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.server.api.inventory.salesrules.PromoCodeStore;
import io.seatkeeper.server.api.inventory.shows.EventCancellationStore;
import io.seatkeeper.server.api.inventory.shows.EventDetailsStore;
import io.seatkeeper.server.api.inventory.wiring.ApiContext;
import io.seatkeeper.server.api.inventory.wiring.ApiFeature;
import io.seatkeeper.server.api.shop.checkout.CheckoutGuard;
import io.seatkeeper.server.api.shop.mailguard.MailGuard;
import io.seatkeeper.server.api.shop.mails.ContactMails;
import io.seatkeeper.server.api.shop.mails.EventMessages;
import io.seatkeeper.server.api.shop.mails.NotificationService;
import io.seatkeeper.server.api.shop.orders.BuyerRetentionPolicy;
import io.seatkeeper.server.api.shop.orders.OrderOperations;
import io.seatkeeper.server.api.shop.orders.OrderService;
import io.seatkeeper.server.api.shop.payments.DisputeStore;
import io.seatkeeper.server.api.shop.payments.PaymentMethods;
import io.seatkeeper.server.api.shop.tickets.OrderEventDetails;
import io.seatkeeper.server.api.shop.tickets.ResalePolicy;
import io.seatkeeper.server.api.shop.tickets.ScanStore;
import io.seatkeeper.server.api.shop.tickets.TicketAccess;
import io.seatkeeper.server.api.shop.tickets.TicketHolders;
import io.seatkeeper.server.api.shop.tickets.TicketPlaceLookup;
import io.seatkeeper.server.api.shop.tickets.TicketService;
import io.seatkeeper.server.ticketing.page.PageTexts;
import io.seatkeeper.server.ticketing.personaldata.TicketRecipientStore;
import java.util.List;

/** The routes, emails and task of waiting lists, returns and transfers. */
public final class ResaleFeature extends ApiFeature {
  private final RecipientNotifications recipients;
  private final DiscardedTransfers discardedTransfers;

  public ResaleFeature(
      ApiContext context,
      EventDetailsStore eventDetails,
      EventCancellationStore cancellations,
      PageTexts texts,
      OrderService orders,
      OrderOperations operations,
      BuyerRetentionPolicy retention,
      PaymentMethods paymentMethods,
      DisputeStore disputes,
      TicketPlaceLookup places,
      ScanStore scans,
      TicketService tickets,
      ResalePolicy resalePolicy,
      TicketAccess ticketAccess,
      TicketHolders holders,
      NotificationService notifications,
      MailGuard mailGuard,
      EventMessages messages,
      ContactMails contactMails,
      CheckoutGuard limits,
      PromoCodeStore codes) {
    OrderEventDetails details =
        new OrderEventDetails(context.archive(), eventDetails, cancellations);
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
            orders,
            retention,
            resalePolicy,
            details,
            contacts,
            paymentMethods,
            codes);
    ReturnService returns =
        new ReturnService(
            context.catalogue(),
            orders,
            operations,
            places,
            scans,
            resalePolicy,
            holders,
            disputes,
            context.restores().laterSales());
    orders.hooks().onPayment(returns::checkBeforePayment);
    TransferService transfers =
        new TransferService(
            context.personalData(),
            context.time(),
            orders,
            operations,
            retention,
            places,
            scans,
            tickets,
            resalePolicy,
            ticketAccess,
            holders,
            disputes,
            context.restores().laterSales(),
            notifications,
            mailGuard,
            details);
    discardedTransfers = new DiscardedTransfers(context.personalData(), transfers);
    recipients =
        new RecipientNotifications(
            context.personalData(), transfers, retention, cancellations, context.time());
    contactMails.registerWriter(
        WaitingListService.MAIL, new WaitingListEmails(context.events(), lists, contacts, texts));
    contactMails.registerWriter(
        TransferService.MAIL,
        new RecipientEmails(
            new TicketRecipientStore(context.personalData()), transfers, messages, texts));
    contactMails.addAudience(recipients);
    contactMails.addAudience(new WaitingFans(lists, contacts, context.time()));
    addRoutes(
        new ResaleSettingsEndpoints(
                context.mail(), context.events(), resalePolicy, lists)
            .routes());
    addRoutes(
        new WaitingListEndpoints(
                context.events(), lists, contacts, resalePolicy, notifications, mailGuard, limits)
            .routes());
    addRoutes(
        new TicketChangeEndpoints(
                orders, places, ticketAccess, holders, returns, transfers, mailGuard)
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
                    limits,
                    cancellations),
                retention,
                () -> List.of(context.mail().isEnabled(), context.pageSale().test(Mode.LIVE)))
            ::start);
  }

  public DiscardedTransfers discardedTransfers() {
    return discardedTransfers;
  }

  public void resendTickets(OrderService.LoadedOrder order) throws InterruptedException {
    recipients.resendTickets(order);
  }
}
