package io.seatkeeper.server.imports.guests;

import io.seatkeeper.server.api.feature.ApiContext;
import io.seatkeeper.server.api.feature.ApiFeature;
import io.seatkeeper.server.events.details.EventDetailsFeature;
import io.seatkeeper.server.events.seatingcharts.ChartsFeature;
import io.seatkeeper.server.imports.codes.PromoCodeImportEndpoint;
import io.seatkeeper.server.mail.wiring.MailsFeature;
import io.seatkeeper.server.orders.checkout.CheckoutFeature;
import io.seatkeeper.server.orders.routes.OrdersFeature;
import io.seatkeeper.server.personaldata.buyers.BuyersFeature;
import io.seatkeeper.server.sales.prices.PricesFeature;
import io.seatkeeper.server.tickets.wiring.TicketsFeature;
import java.util.List;

/** Imports of guest lists and members' codes. */
public final class ListImportsFeature extends ApiFeature {
  public ListImportsFeature(
      ApiContext context,
      PricesFeature prices,
      ChartsFeature charts,
      EventDetailsFeature details,
      OrdersFeature orders,
      TicketsFeature tickets,
      CheckoutFeature checkout,
      MailsFeature mails,
      BuyersFeature buyers) {
    PromoCodeImportEndpoint codes =
        new PromoCodeImportEndpoint(
            context.personalData(),
            context.events(),
            context.time(),
            prices.promoCodes(),
            details.store(),
            orders.retention(),
            charts.importLimiter(),
            charts.importAnswers());
    GuestListImportEndpoint guests =
        new GuestListImportEndpoint(
            context.catalogue(),
            context.personalData(),
            context.events(),
            context.dispatcher(),
            context.time(),
            orders.service(),
            orders.operations(),
            orders.retention(),
            mails.notifications(),
            buyers.reissuer(),
            checkout.checkoutGuard(),
            tickets.barcodes(),
            charts.importLimiter(),
            charts.importAnswers(),
            new GuestRemovalStore(context.stores()));
    // Each has two paths: more parameters on the older one would change the signatures of generated
    // clients.
    addRoutes(
        List.of(
            codes.route("/v1/events/{event}/code-lists/{list}/import"),
            codes.route("/v1/events/{event}/code-lists/{list}/codes"),
            guests.route("/v1/events/{event}/guest-imports"),
            guests.route("/v1/events/{event}/guest-lists")));
  }
}
