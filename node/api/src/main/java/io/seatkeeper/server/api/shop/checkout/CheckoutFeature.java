package io.seatkeeper.server.api.shop.checkout;

import io.seatkeeper.server.api.inventory.documents.DocumentStore;
import io.seatkeeper.server.api.inventory.salesrules.CheckoutBodies.CheckoutSettings;
import io.seatkeeper.server.api.inventory.shows.EventDetailsStore;
import io.seatkeeper.server.api.inventory.shows.OrganiserProfileStore;
import io.seatkeeper.server.api.inventory.watch.EventWatcher;
import io.seatkeeper.server.api.inventory.watch.Triggers;
import io.seatkeeper.server.api.inventory.wiring.ApiContext;
import io.seatkeeper.server.api.inventory.wiring.ApiFeature;
import io.seatkeeper.server.api.shop.orders.BuyerRetentionPolicy;
import io.seatkeeper.server.api.shop.orders.OrderService;
import io.seatkeeper.server.api.shop.receipts.SellerEndpoints;
import io.seatkeeper.server.api.shop.tickets.TicketHolders;
import io.seatkeeper.server.ticketing.page.PageTexts;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore;

/** The checkout's settings and rules, marketing consents, and the attendee export. */
public final class CheckoutFeature extends ApiFeature {
  private final CheckoutForm checkoutForm;
  private final CheckoutEndpoints endpoints;
  private final CheckoutGuard checkoutGuard;
  private final MarketingConsents consents;

  public CheckoutFeature(
      ApiContext context,
      DocumentStore<CheckoutSettings> checkoutSettings,
      EventDetailsStore eventDetails,
      OrganiserProfileStore profiles,
      PageTexts texts,
      OrderService orders,
      BuyerRetentionPolicy retention,
      SellerEndpoints sellers,
      TicketHolders holders) {
    PersonalDataStore personalData = context.personalData();
    checkoutForm = new CheckoutForm(checkoutSettings, sellers, context.time());
    AddressLimit addressLimit = new AddressLimit(orders, personalData, retention);
    addMoveParticipant(new LegacyPurchaseBackfill(personalData));
    checkoutGuard = new CheckoutGuard(checkoutSettings, sellers, personalData, addressLimit);
    consents =
        new MarketingConsents(
            context.catalogue(),
            context.personalData(),
            context.time(),
            orders,
            retention,
            profiles,
            texts);
    endpoints =
        new CheckoutEndpoints(
            context.events(), context.time(), checkoutSettings);
    addRoutes(endpoints.routes());
    addRoutes(new ConsentEndpoints(consents, exportsOf(context)).routes());
    addRoutes(
        new AttendeeEndpoints(
                context.personalData(),
                context.events(),
                context.archive(),
                eventDetails,
                checkoutSettings,
                consents,
                holders)
            .routes());
    schedule(consents::start);
    UncheckedOrders unchecked =
        new UncheckedOrders(context.shards(), context.events(), personalData, addressLimit);
    context.dispatcher().addListener(unchecked);
    orders.hooks().onPayment(unchecked::beforePayment);
    EventWatcher<Boolean> watcher =
        EventWatcher.onPersonalDataLeader(
            "purchase-limits",
            context.shards(),
            personalData,
            context.time(),
            Triggers.of().withOrders(),
            unchecked::visit);
    schedule(watcher::start);
    orders
        .hooks()
        .onExchange(
            (event, reference) -> checkoutGuard.recountOrder(orders.find(event, reference)));
  }

  public CheckoutForm checkoutForm() {
    return checkoutForm;
  }

  public CheckoutGuard checkoutGuard() {
    return checkoutGuard;
  }

  public MarketingConsents consents() {
    return consents;
  }

  public CheckoutEndpoints endpoints() {
    return endpoints;
  }
}
