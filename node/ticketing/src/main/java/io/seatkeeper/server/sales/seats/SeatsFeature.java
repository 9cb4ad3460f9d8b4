package io.seatkeeper.server.sales.seats;

import io.seatkeeper.server.api.feature.ApiContext;
import io.seatkeeper.server.api.feature.ApiFeature;
import io.seatkeeper.server.sales.prices.PricesFeature;

/** The routes that hold, book, release and read seats. */
public final class SeatsFeature extends ApiFeature {
  private final OnlineSaleGate onlineSale;
  private final HoldRequests holds;
  private final HoldTokenIssuer tokens;

  public SeatsFeature(ApiContext context, PricesFeature prices) {
    SaleRequestSupport sale =
        new SaleRequestSupport(context.events(), context.dispatcher(), prices.codeValidator());
    onlineSale = new OnlineSaleGate(context.time());
    FreeEventGuard freeEventGuard = new FreeEventGuard(context.shards());
    onClose(freeEventGuard::close);
    holds = new HoldRequests(sale, onlineSale, context.leases());
    tokens = new HoldTokenIssuer(context.leases(), context.signedBuyers());
    addRoutes(new HoldEndpoints(holds).routes());
    addRoutes(new BookingEndpoints(sale, freeEventGuard).routes());
    addRoutes(new ReleaseEndpoints(sale).routes());
    addRoutes(new StatusEndpoints(sale).routes());
    addRoutes(
        new HoldTokenEndpoints(
                context.shards(), context.events(), context.dispatcher(), context.leases(), tokens)
            .routes());
    addRoutes(
        new HoldExtensionEndpoint(context.shards(), context.dispatcher(), context.leases())
            .routes());
    addRoutes(new SeatDetailsEndpoints(context.events()).routes());
    addRoutes(new ObjectPropertyUpdateEndpoint(context.events(), context.dispatcher()).route());
    addRoutes(new SeatAllocationEndpoint(context.events()).routes());
    addRoutes(
        new WithheldSeatEndpoints(context.events(), prices.codeValidator(), context.time())
            .routes());
    addRoutes(new SeatLabelLookupEndpoint(context.events()).route());
  }

  public HoldRequests holds() {
    return holds;
  }

  public HoldTokenIssuer tokens() {
    return tokens;
  }

  public OnlineSaleGate onlineSale() {
    return onlineSale;
  }
}
