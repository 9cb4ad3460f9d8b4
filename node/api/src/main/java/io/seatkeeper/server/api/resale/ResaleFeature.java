package io.seatkeeper.server.api.resale;

import io.seatkeeper.server.api.checkout.CheckoutGuard;
import io.seatkeeper.server.api.wiring.ApiContext;
import io.seatkeeper.server.api.wiring.ApiFeature;
import io.seatkeeper.server.api.mails.MailsFeature;
import io.seatkeeper.server.api.orders.OrdersFeature;
import io.seatkeeper.server.api.payments.PaymentsFeature;
import io.seatkeeper.server.api.salesrules.PromoCodeStore;
import io.seatkeeper.server.api.shows.EventDetailsFeature;
import io.seatkeeper.server.api.texts.CustomTextsFeature;
import io.seatkeeper.server.api.tickets.OrderEventDetails;
import io.seatkeeper.server.api.tickets.TicketsFeature;
import io.seatkeeper.server.ticketing.personaldata.TicketRecipientStore;

/** The routes, emails and task of waiting lists, returns and transfers. */
public final class ResaleFeature extends ApiFeature {
  public ResaleFeature(
      ApiContext context,
      EventDetailsFeature shows,
      CustomTextsFeature texts,
      OrdersFeature orders,
      PaymentsFeature money,
      TicketsFeature tickets,
      MailsFeature mails,
      CheckoutGuard limits,
      PromoCodeStore codes) {
    OrderEventDetails details =
        new OrderEventDetails(context.archive(), shows.book, shows.calledOff);
    WaitingContacts contacts = new WaitingContacts(context.personalData());
    WaitingListService lists =
        new WaitingListService(
            context, orders, tickets.resale, details, contacts, money.ways, codes);
    ReturnService returns = new ReturnService(context.catalogue(), orders, tickets, money.disputes);
    orders.orders.hooks().onPayment(returns::checkBeforePayment);
    TransferService transfers =
        new TransferService(context, orders, tickets, money.disputes, mails.desk, details);
    RecipientNotifications recipients =
        new RecipientNotifications(
            context.personalData(), transfers, orders.times, shows.calledOff, context.time());
    mails.contacts.register(
        WaitingListService.MAIL,
        new WaitingListEmails(context.events(), lists, contacts, texts.texts.pages()));
    mails.contacts.register(
        TransferService.MAIL,
        new RecipientEmails(
            new TicketRecipientStore(context.personalData()),
            transfers,
            mails.messages,
            texts.texts.pages()));
    mails.contacts.include(recipients);
    addRoutes(new ResaleSettingsEndpoints(context, tickets.resale, lists).routes());
    addRoutes(
        new WaitingListEndpoints(
                context.events(), lists, contacts, tickets.resale, mails.desk, mails.guard, limits)
            .routes());
    addRoutes(new TicketChangeEndpoints(orders, tickets, returns, transfers, mails.guard).routes());
    schedule(
        new ResaleTask(
                context,
                lists,
                contacts,
                returns,
                recipients,
                new OfferNotifications(context, lists, contacts, limits, shows.calledOff),
                orders.times)
            ::start);
  }
}
