package io.seatkeeper.server.api.admin.runs;

import io.seatkeeper.server.api.admin.events.EventIndex;
import io.seatkeeper.server.api.inventory.prices.PriceEndpoints;
import io.seatkeeper.server.api.inventory.salesrules.CheckoutBodies;
import io.seatkeeper.server.api.inventory.salesrules.PromoCodeStore;
import io.seatkeeper.server.api.inventory.shows.EventCancellationStore;
import io.seatkeeper.server.api.inventory.shows.EventDetailsStore;
import io.seatkeeper.server.api.inventory.shows.RunSchedule;
import io.seatkeeper.server.api.inventory.wiring.ApiContext;
import io.seatkeeper.server.api.inventory.wiring.ApiFeature;
import io.seatkeeper.server.api.shop.checkout.CheckoutEndpoints;
import io.seatkeeper.server.api.shop.payments.PaymentMethods;
import io.seatkeeper.server.api.shop.receipts.TaxStore;
import io.seatkeeper.server.api.shop.rescheduling.EventRescheduler;

/** The routes that list runs, compare their dates and change them together. */
public final class RunsFeature extends ApiFeature {
  public RunsFeature(
      ApiContext context,
      EventDetailsStore eventDetails,
      EventCancellationStore cancellations,
      PromoCodeStore promoCodes,
      PriceEndpoints prices,
      TaxStore taxes,
      CheckoutEndpoints checkout,
      EventIndex index,
      RunSchedule runs,
      EventRescheduler rescheduler) {
    RunDateReader dates =
        new RunDateReader(context.events(), eventDetails, cancellations, context.time());
    DateSettingsStore settings =
        new DateSettingsStore(
            context.dispatcher(),
            eventDetails.documents(),
            rescheduler,
            context.stores().of(CheckoutBodies.SETTINGS),
            context.stores().of(PaymentMethods.KIND),
            promoCodes,
            prices,
            taxes,
            checkout,
            context.time());
    addRoutes(
        new RunEndpoints(
                context.shards(), context.events(), context.dispatcher(), runs, dates, settings)
            .routes());
    addRoutes(new RunListEndpoint(index, dates, eventDetails, context.time()).route());
  }
}
