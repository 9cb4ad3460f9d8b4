package io.seatkeeper.server.api.checkout;

import io.seatkeeper.server.api.wiring.ApiContext;
import io.seatkeeper.server.api.wiring.ApiFeature;
import io.seatkeeper.server.api.orders.OrdersFeature;
import io.seatkeeper.server.api.receipts.ReceiptsFeature;
import io.seatkeeper.server.api.salesrules.SalesRulesFeature;
import io.seatkeeper.server.api.shows.EventDetailsFeature;
import io.seatkeeper.server.api.texts.CustomTextsFeature;
import io.seatkeeper.server.api.tickets.TicketHolders;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore;

/** The checkout's settings and rules, marketing consents, and the attendee export. */
public final class CheckoutFeature extends ApiFeature {
  public final CheckoutForm form;
  public final CheckoutGuard guard;
  public final MarketingConsents consents;

  public CheckoutFeature(
      ApiContext context,
      SalesRulesFeature terms,
      EventDetailsFeature shows,
      CustomTextsFeature texts,
      OrdersFeature orders,
      ReceiptsFeature receipts,
      TicketHolders holders) {
    PersonalDataStore people = context.personalData();
    form = new CheckoutForm(terms.checkout, receipts.sellers, context.time());
    guard =
        new CheckoutGuard(
            terms.checkout,
            receipts.sellers,
            people,
            new AddressLimit(orders.orders, people, orders.times));
    consents = new MarketingConsents(context, orders, shows.profiles, texts.texts.pages());
    addRoutes(new CheckoutEndpoints(context, terms.checkout).routes());
    addRoutes(new ConsentEndpoints(consents).routes());
    addRoutes(
        new AttendeeEndpoints(context, shows.book, terms.checkout, consents, holders).routes());
    schedule(consents::start);
    orders
        .orders
        .hooks()
        .onExchange((event, reference) -> guard.recount(orders.orders.find(event, reference)));
  }
}
