package io.seatkeeper.server.api.shop.tickets;

import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.server.api.inventory.appearance.AppearanceFeature;
import io.seatkeeper.server.api.inventory.context.EventAuditLog;
import io.seatkeeper.server.api.inventory.shows.EventDetailsFeature;
import io.seatkeeper.server.api.inventory.texts.CustomTextsFeature;
import io.seatkeeper.server.api.inventory.wiring.ApiContext;
import io.seatkeeper.server.api.inventory.wiring.ApiFeature;
import io.seatkeeper.server.api.inventory.wiring.HomeCalls;
import io.seatkeeper.server.api.shop.orders.OrdersFeature;

/** Tickets and check-in. */
public final class TicketsFeature extends ApiFeature {
  private final TicketPlaceLookup places;
  private final ScanStore scans;
  private final ImportedBarcodeStore barcodes;
  private final TicketService tickets;
  private final ResalePolicy resalePolicy;
  private final TicketAccess ticketAccess;
  private final TicketHolders holders;

  public TicketsFeature(
      ApiContext context,
      EventDetailsFeature details,
      CustomTextsFeature texts,
      AppearanceFeature appearance,
      OrdersFeature orders) {
    EventAuditLog auditLog = context.auditLog();
    places = new TicketPlaceLookup(context.archive(), context.auditLog(), context.timeline());
    scans = new ScanStore(context.shards(), context.dispatcher());
    resalePolicy =
        new ResalePolicy(
            context.stores(),
            context.time(),
            details.store(),
            details.undecided(),
            details.cancellations());
    ticketAccess = new TicketAccess(orders.service(), resalePolicy);
    holders = new TicketHolders(places, context.archive(), context.personalData());
    addRoutes(
        new TicketHolderEndpoint(
                orders.service(), context.archive(), places, holders, ticketAccess, scans)
            .route());
    tickets =
        new TicketService(
            orders.service(),
            context.archive(),
            details.store(),
            appearance.profiles(),
            auditLog,
            holders,
            ticketAccess,
            context.personalData(),
            context.time());
    barcodes = new ImportedBarcodeStore(context.stores(), places);
    HomeCalls calls = new HomeCalls(context.cells(), context.homes());
    ScannerRevocations revocations =
        new ScannerRevocations(
            calls,
            context.stores(),
            context.timeline(),
            context.time(),
            context.cellNumber() == Cell.PRIMARY);
    addRoutes(
        new CheckInEndpoints(
                new ScannerKeys(
                    context.catalogue(),
                    context.stores(),
                    context.keyring(),
                    revocations,
                    context.time()),
                context.events(),
                new ScannerEvents(calls, context.events(), details.store()),
                scans,
                new CheckInListCache(
                    context.events(),
                    new CheckInNames(context.personalData(), details.store(), context.time()),
                    places,
                    holders,
                    barcodes,
                    context.time()),
                context.time(),
                revocations)
            .routes());
    addRoutes(new TicketEndpoints(tickets, texts.pageTexts()).routes());
    addMoveParticipant(scans);
  }

  public TicketPlaceLookup places() {
    return places;
  }

  public ScanStore scans() {
    return scans;
  }

  public ImportedBarcodeStore barcodes() {
    return barcodes;
  }

  public TicketService service() {
    return tickets;
  }

  public ResalePolicy resalePolicy() {
    return resalePolicy;
  }

  public TicketAccess ticketAccess() {
    return ticketAccess;
  }

  public TicketHolders holders() {
    return holders;
  }
}
