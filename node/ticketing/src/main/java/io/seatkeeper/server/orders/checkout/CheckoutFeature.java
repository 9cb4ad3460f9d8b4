package io.seatkeeper.server.orders.checkout;

import io.seatkeeper.server.accounting.receipts.ReceiptsFeature;
import io.seatkeeper.server.api.feature.ApiContext;
import io.seatkeeper.server.api.feature.ApiFeature;
import io.seatkeeper.server.appearance.AppearanceFeature;
import io.seatkeeper.server.events.details.EventDetailsFeature;
import io.seatkeeper.server.orders.CheckoutBodies;
import io.seatkeeper.server.orders.CheckoutBodies.CheckoutSettings;
import io.seatkeeper.server.orders.routes.OrdersFeature;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.watch.EventWatcher;
import io.seatkeeper.server.state.watch.Triggers;
import io.seatkeeper.server.tickets.wiring.TicketsFeature;
import io.seatkeeper.server.translations.custom.CustomTextsFeature;

/** The checkout's settings and rules, marketing consents, and the attendee export. */
public final class CheckoutFeature extends ApiFeature {
  private final DocumentStore<CheckoutSettings> settings;
  private final CheckoutForm checkoutForm;
  private final CheckoutEndpoints endpoints;
  private final CheckoutGuard checkoutGuard;
  private final MarketingConsents consents;

  public CheckoutFeature(
      ApiContext context,
      EventDetailsFeature details,
      CustomTextsFeature texts,
      AppearanceFeature appearance,
      OrdersFeature orders,
      ReceiptsFeature receipts,
      TicketsFeature tickets) {
    settings = context.stores().of(CheckoutBodies.SETTINGS);
    PersonalDataStore personalData = context.personalData();
    checkoutForm = new CheckoutForm(settings, receipts.sellers(), context.time());
    AddressLimit addressLimit =
        new AddressLimit(orders.service(), personalData, orders.retention());
    addMoveParticipant(new LegacyPurchaseBackfill(personalData));
    checkoutGuard = new CheckoutGuard(settings, receipts.sellers(), personalData, addressLimit);
    consents =
        new MarketingConsents(
            context.catalogue(),
            context.personalData(),
            context.time(),
            orders.service(),
            orders.retention(),
            appearance.profiles(),
            texts.pageTexts());
    endpoints = new CheckoutEndpoints(context.events(), context.time(), settings);
    addRoutes(endpoints.routes());
    addRoutes(new ConsentEndpoints(consents, exportsOf(context)).routes());
    addRoutes(
        new AttendeeEndpoints(
                context.personalData(),
                context.events(),
                context.archive(),
                details.store(),
                settings,
                consents,
                tickets.holders())
            .routes());
    schedule(consents::start);
    UncheckedOrders uncheckedOrders =
        new UncheckedOrders(context.shards(), context.events(), personalData, addressLimit);
    context.dispatcher().addListener(uncheckedOrders);
    orders.service().hooks().onPayment(uncheckedOrders::beforePayment);
    EventWatcher<Boolean> watcher =
        EventWatcher.onPersonalDataLeader(
            "purchase-limits",
            context.shards(),
            personalData,
            context.time(),
            Triggers.of().withOrders(),
            uncheckedOrders::visit);
    schedule(watcher::start);
    orders
        .service()
        .hooks()
        .onExchange((event, reference) ->
            checkoutGuard.recountOrder(orders.service().find(event, reference)));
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

  public DocumentStore<CheckoutSettings> settings() {
    return settings;
  }
}
