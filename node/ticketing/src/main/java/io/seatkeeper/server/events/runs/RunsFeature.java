package io.seatkeeper.server.events.runs;

import io.seatkeeper.server.accounting.receipts.ReceiptsFeature;
import io.seatkeeper.server.api.feature.ApiContext;
import io.seatkeeper.server.api.feature.ApiFeature;
import io.seatkeeper.server.events.details.EventDetailsFeature;
import io.seatkeeper.server.events.rescheduling.ReschedulingFeature;
import io.seatkeeper.server.events.wiring.EventsFeature;
import io.seatkeeper.server.orders.CheckoutBodies;
import io.seatkeeper.server.orders.checkout.CheckoutFeature;
import io.seatkeeper.server.payment.paylater.PaymentMethods;
import io.seatkeeper.server.sales.prices.PricesFeature;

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
