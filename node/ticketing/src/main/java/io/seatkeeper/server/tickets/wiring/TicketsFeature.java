package io.seatkeeper.server.tickets.wiring;

import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.server.api.feature.ApiContext;
import io.seatkeeper.server.api.feature.ApiFeature;
import io.seatkeeper.server.appearance.AppearanceFeature;
import io.seatkeeper.server.events.details.EventDetailsFeature;
import io.seatkeeper.server.orders.conversion.IssuedFactsLookup;
import io.seatkeeper.server.orders.routes.OrdersFeature;
import io.seatkeeper.server.state.auditlog.EventAuditLog;
import io.seatkeeper.server.tickets.ResalePolicy;
import io.seatkeeper.server.tickets.TicketAccess;
import io.seatkeeper.server.tickets.TicketEndpoints;
import io.seatkeeper.server.tickets.TicketHolders;
import io.seatkeeper.server.tickets.TicketService;
import io.seatkeeper.server.tickets.checkin.CheckInEndpoints;
import io.seatkeeper.server.tickets.checkin.CheckInListCache;
import io.seatkeeper.server.tickets.checkin.CheckInNames;
import io.seatkeeper.server.tickets.checkin.ImportedBarcodeStore;
import io.seatkeeper.server.tickets.checkin.ScanStore;
import io.seatkeeper.server.tickets.checkin.ScannerEvents;
import io.seatkeeper.server.tickets.checkin.ScannerKeys;
import io.seatkeeper.server.tickets.checkin.ScannerRevocations;
import io.seatkeeper.server.tickets.refunds.ReturnRanking;
import io.seatkeeper.server.translations.custom.CustomTextsFeature;

/** Tickets and check-in. */
public final class TicketsFeature extends ApiFeature {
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
    IssuedFactsLookup issued = orders.issued();
    scans = new ScanStore(context.shards(), context.dispatcher());
    resalePolicy =
        new ResalePolicy(
            context.stores(),
            context.time(),
            details.store(),
            details.undecided(),
            details.cancellations());
    ticketAccess = new TicketAccess(orders.service(), resalePolicy);
    holders = new TicketHolders(issued, context.archive(), context.personalData());
    ReturnRanking ranking = new ReturnRanking(holders, scans);
    orders.service().hooks().setReturnRanking(ranking::rank);
    addRoutes(
        new TicketHolderEndpoint(
                orders.service(), context.archive(), issued, holders, ticketAccess, scans, ranking)
            .route());
    tickets =
        new TicketService(
            orders.service(),
            context.archive(),
            details.store(),
            details.cancellations(),
            appearance.profiles(),
            auditLog,
            holders,
            ticketAccess,
            context.personalData(),
            context.time());
    barcodes = new ImportedBarcodeStore(context.stores(), issued);
    ScannerRevocations revocations =
        new ScannerRevocations(
            context.cells(),
            context.homes(),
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
                new ScannerEvents(
                    context.cells(), context.homes(), context.events(), details.store()),
                scans,
                new CheckInListCache(
                    context.events(),
                    details.cancellations(),
                    new CheckInNames(context.personalData(), details.store(), context.time()),
                    issued,
                    holders,
                    barcodes,
                    context.time()),
                context.time(),
                revocations)
            .routes());
    addRoutes(new TicketEndpoints(tickets, texts.pageTexts()).routes());
    addMoveParticipant(scans);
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
