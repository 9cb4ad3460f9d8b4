package io.seatkeeper.server.events.overview;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.accounting.taxes.TaxRequests.KeptTaxes;
import io.seatkeeper.server.events.editing.PublicShowBodies.KeptShow;
import io.seatkeeper.server.events.reports.EventResponses.Event;
import io.seatkeeper.server.json.ResponseSchema;
import io.seatkeeper.server.orders.CheckoutBodies.CheckoutSettings;
import io.seatkeeper.server.payment.paylater.PaymentMethodRequests.KeptWays;
import io.seatkeeper.server.sales.prices.PriceBodies.PriceList;
import io.seatkeeper.server.sales.schedule.SaleBodies.Sale;
import io.seatkeeper.server.sales.seats.SeatResponses.Kept;

/** The responses of an event's public routes, as a caller without a key gets them. */
@Json
@ResponseSchema
public record EventOverview(
    Event event,
    PriceList prices,
    Sale sale,
    Kept kept,
    KeptShow show,
    KeptWays paymentWays,
    CheckoutSettings checkout,
    KeptTaxes taxes) {}
