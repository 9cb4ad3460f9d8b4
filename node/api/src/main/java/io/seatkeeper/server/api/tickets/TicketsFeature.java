package io.seatkeeper.server.api.tickets;

import io.seatkeeper.server.api.context.ApiContext;
import io.seatkeeper.server.api.context.ApiFeature;
import io.seatkeeper.server.api.context.EventAuditLog;
import io.seatkeeper.server.api.orders.OrdersFeature;
import io.seatkeeper.server.api.shows.EventDetailsFeature;
import io.seatkeeper.server.api.texts.CustomTextsFeature;

/** Tickets and check-in. */
public final class TicketsFeature extends ApiFeature {
  public final TicketPlaceLookup places;
  public final ScanStore scans;
  public final ImportedBarcodeStore barcodes;
  public final TicketService tickets;
  public final ResalePolicy resale;
  public final TicketAccess access;

  public TicketsFeature(
      ApiContext context,
      EventDetailsFeature shows,
      CustomTextsFeature texts,
      OrdersFeature orders) {
    EventAuditLog auditLog = context.auditLog();
    places = new TicketPlaceLookup(context);
    scans = new ScanStore(context.shards(), context.dispatcher());
    resale = new ResalePolicy(context, shows);
    attach(resale.store());
    access = new TicketAccess(orders.orders, resale, context.personalData());
    tickets =
        new TicketService(
            orders.orders,
            context.archive(),
            shows,
            auditLog,
            places,
            access,
            context.personalData(),
            context.time());
    attach(scans);
    barcodes = new ImportedBarcodeStore(context, places);
    attach(barcodes);
    addRoutes(
        new CheckInEndpoints(
                new ScannerKeys(
                    context.catalogue(), context.dispatcher(), context.restores(), context.time()),
                context.events(),
                shows.book,
                scans,
                new CheckInNames(context.personalData(), shows.book, context.time()),
                places,
                barcodes,
                context.time())
            .routes());
    addRoutes(new TicketEndpoints(tickets, context.shards(), texts.texts.pages()).routes());
  }
}
