package io.seatkeeper.server.api.imports;

import io.seatkeeper.server.api.charts.ChartsFeature;
import io.seatkeeper.server.api.wiring.ApiContext;
import io.seatkeeper.server.api.wiring.ApiFeature;
import io.seatkeeper.server.api.mails.MailsFeature;
import io.seatkeeper.server.api.orders.OrdersFeature;
import io.seatkeeper.server.api.salesrules.SalesRulesFeature;
import io.seatkeeper.server.api.shows.EventDetailsFeature;
import io.seatkeeper.server.api.tickets.TicketsFeature;
import java.util.List;

/** Imports of guest lists and members' codes. */
public final class ListImportsFeature extends ApiFeature {
  public ListImportsFeature(
      ApiContext context,
      SalesRulesFeature terms,
      ChartsFeature houses,
      EventDetailsFeature shows,
      OrdersFeature orders,
      TicketsFeature tickets,
      MailsFeature mails) {
    PromoCodeImportEndpoint codes =
        new PromoCodeImportEndpoint(context, terms.codes, shows.book, orders.times, houses.imports);
    GuestListImportEndpoint guests =
        new GuestListImportEndpoint(context, orders, mails.desk, tickets.barcodes, houses.imports);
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
