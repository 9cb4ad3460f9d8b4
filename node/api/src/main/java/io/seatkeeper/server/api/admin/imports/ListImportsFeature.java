package io.seatkeeper.server.api.admin.imports;

import io.seatkeeper.server.api.inventory.charts.ChartsFeature;
import io.seatkeeper.server.api.inventory.prices.PricesFeature;
import io.seatkeeper.server.api.inventory.shows.EventDetailsFeature;
import io.seatkeeper.server.api.inventory.wiring.ApiContext;
import io.seatkeeper.server.api.inventory.wiring.ApiFeature;
import io.seatkeeper.server.api.shop.buyers.BuyersFeature;
import io.seatkeeper.server.api.shop.checkout.CheckoutFeature;
import io.seatkeeper.server.api.shop.mails.MailsFeature;
import io.seatkeeper.server.api.shop.orders.OrdersFeature;
import io.seatkeeper.server.api.shop.tickets.TicketsFeature;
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
