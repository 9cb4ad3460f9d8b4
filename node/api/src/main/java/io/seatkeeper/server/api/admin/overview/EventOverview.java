package io.seatkeeper.server.api.admin.overview;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.api.admin.events.EventResponses.Event;
import io.seatkeeper.server.api.admin.events.PublicShowBodies.KeptShow;
import io.seatkeeper.server.api.inventory.salesrules.CheckoutBodies.CheckoutSettings;
import io.seatkeeper.server.api.inventory.salesrules.PriceBodies.PriceList;
import io.seatkeeper.server.api.inventory.salesrules.SaleBodies.Sale;
import io.seatkeeper.server.api.inventory.seats.SeatResponses.Kept;
import io.seatkeeper.server.api.shop.payments.PaymentMethodRequests.KeptWays;
import io.seatkeeper.server.json.ResponseSchema;
import io.seatkeeper.server.ticketing.receipt.TaxRequests.KeptTaxes;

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
