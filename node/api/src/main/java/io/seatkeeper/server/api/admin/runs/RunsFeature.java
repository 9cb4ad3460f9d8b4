package io.seatkeeper.server.api.admin.runs;

import io.seatkeeper.server.api.admin.events.EventsFeature;
import io.seatkeeper.server.api.inventory.prices.PricesFeature;
import io.seatkeeper.server.api.inventory.salesrules.CheckoutBodies;
import io.seatkeeper.server.api.inventory.shows.EventDetailsFeature;
import io.seatkeeper.server.api.inventory.wiring.ApiContext;
import io.seatkeeper.server.api.inventory.wiring.ApiFeature;
import io.seatkeeper.server.api.shop.checkout.CheckoutFeature;
import io.seatkeeper.server.api.shop.payments.PaymentMethods;
import io.seatkeeper.server.api.shop.receipts.ReceiptsFeature;
import io.seatkeeper.server.api.shop.rescheduling.ReschedulingFeature;

/** The routes that list runs, compare their dates and change them together. */
public final class RunsFeature extends ApiFeature {
  public RunsFeature(
      ApiContext context,
      PricesFeature prices,
      EventDetailsFeature details,
      ReceiptsFeature receipts,
      CheckoutFeature checkout,
      ReschedulingFeature rescheduling,
      EventsFeature events) {
    RunDateReader dates =
        new RunDateReader(
            context.events(), details.store(), details.cancellations(), context.time());
    DateSettingsStore settings =
        new DateSettingsStore(
            context.dispatcher(),
            details.store().documents(),
            rescheduling.rescheduler(),
            context.stores().of(CheckoutBodies.SETTINGS),
            context.stores().of(PaymentMethods.KIND),
            prices.promoCodes(),
            prices.endpoints(),
            receipts.taxes(),
            checkout.endpoints(),
            context.time());
    addRoutes(
        new RunEndpoints(
                context.shards(),
                context.events(),
                context.dispatcher(),
                details.runs(),
                dates,
                settings)
            .routes());
    addRoutes(new RunListEndpoint(events.index(), dates, details.store(), context.time()).route());
  }
}
