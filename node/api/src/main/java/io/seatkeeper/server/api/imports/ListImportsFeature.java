package io.seatkeeper.server.api.imports;

import io.seatkeeper.server.api.charts.ChartsFeature;
import io.seatkeeper.server.api.context.ApiContext;
import io.seatkeeper.server.api.context.ApiFeature;
import io.seatkeeper.server.api.mails.MailsFeature;
import io.seatkeeper.server.api.orders.OrdersFeature;
import io.seatkeeper.server.api.salesrules.SalesRulesFeature;
import io.seatkeeper.server.api.shows.EventDetailsFeature;

/** Imports of guest lists and members' codes. */
public final class ListImportsFeature extends ApiFeature {
  public ListImportsFeature(
      ApiContext context,
      SalesRulesFeature terms,
      ChartsFeature houses,
      EventDetailsFeature shows,
      OrdersFeature orders,
      MailsFeature mails) {
    addRoutes(
        new PromoCodeImportEndpoint(context, terms.codes, shows.book, orders.times, houses.imports)
            .route());
    addRoutes(new GuestListImportEndpoint(context, orders, mails.desk, houses.imports).route());
  }
}
