package io.seatkeeper.server.api.resale;

import io.seatkeeper.server.api.context.ApiContext;
import io.seatkeeper.server.api.context.ApiFeature;
import io.seatkeeper.server.api.mails.MailsFeature;
import io.seatkeeper.server.api.orders.OrdersFeature;
import io.seatkeeper.server.api.payments.PaymentsFeature;
import io.seatkeeper.server.api.shows.EventDetailsFeature;
import io.seatkeeper.server.api.texts.CustomTextsFeature;
import io.seatkeeper.server.api.tickets.OrderEventDetails;
import io.seatkeeper.server.api.tickets.TicketsFeature;

/** The routes, emails and task of waiting lists, returns and transfers. */
public final class ResaleFeature extends ApiFeature {
  public ResaleFeature(
      ApiContext context,
      EventDetailsFeature shows,
      CustomTextsFeature texts,
      OrdersFeature orders,
      PaymentsFeature money,
      TicketsFeature tickets,
      MailsFeature mails) {
    OrderEventDetails details =
        new OrderEventDetails(context.archive(), shows.book, shows.calledOff);
    WaitingContacts contacts = new WaitingContacts(context.personalData());
    WaitingListService lists =
        new WaitingListService(context, orders, tickets.resale, details, contacts);
    ReturnService returns = new ReturnService(orders, tickets, money.disputes);
    TransferService transfers =
        new TransferService(context, orders, tickets, money.disputes, mails.desk, details);
    RecipientNotifications recipients =
        new RecipientNotifications(
            context.personalData(), orders.orders, transfers, mails.messages, texts.texts.pages());
    mails.contacts.register(
        WaitingListService.MAIL,
        new WaitingListEmails(context.events(), lists, contacts, texts.texts.pages()));
    mails.contacts.register(TransferService.MAIL, recipients);
    mails.contacts.include(recipients);
    addRoutes(new ResaleSettingsEndpoints(context, tickets.resale, lists).routes());
    addRoutes(
        new WaitingListEndpoints(
                context.events(), lists, contacts, tickets.resale, mails.desk, mails.guard)
            .routes());
    addRoutes(new TicketChangeEndpoints(orders, tickets, returns, transfers, mails.guard).routes());
    schedule(new ResaleTask(context, lists, contacts, returns, recipients, orders.times)::start);
  }
}
