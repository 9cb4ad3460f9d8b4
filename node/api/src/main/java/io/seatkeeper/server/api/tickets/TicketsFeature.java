package io.seatkeeper.server.api.tickets;

import io.seatkeeper.server.api.wiring.ApiContext;
import io.seatkeeper.server.api.wiring.ApiFeature;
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
  public final TicketHolders holders;

  public TicketsFeature(
      ApiContext context,
      EventDetailsFeature shows,
      CustomTextsFeature texts,
      OrdersFeature orders) {
    EventAuditLog auditLog = context.auditLog();
    places = new TicketPlaceLookup(context);
    scans = new ScanStore(context.shards(), context.dispatcher());
    resale = new ResalePolicy(context, shows);
    access = new TicketAccess(orders.orders, resale);
    holders = new TicketHolders(places, context.archive(), context.personalData());
    addRoutes(
        new TicketHolderEndpoint(orders.orders, context.archive(), places, holders, access)
            .route());
    tickets =
        new TicketService(
            orders.orders,
            context.archive(),
            shows,
            auditLog,
            holders,
            access,
            context.personalData(),
            context.time());
    barcodes = new ImportedBarcodeStore(context, places);
    addRoutes(
        new CheckInEndpoints(
                new ScannerKeys(
                    context.catalogue(), context.stores(), context.restores(), context.time()),
                context.events(),
                shows.book,
                scans,
                new CheckInListCache(
                    context.events(),
                    new CheckInNames(context.personalData(), shows.book, context.time()),
                    places,
                    holders,
                    barcodes,
                    context.time()),
                context.time())
            .routes());
    addRoutes(new TicketEndpoints(tickets, context.shards(), texts.texts.pages()).routes());
  }
}
