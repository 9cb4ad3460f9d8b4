package io.seatkeeper.server.api.settlements;

import io.seatkeeper.server.api.payments.TillStore;
import io.seatkeeper.server.api.receipts.PaidOrders;
import io.seatkeeper.server.api.receipts.ReceiptLists;
import io.seatkeeper.server.api.receipts.ReceiptService;
import io.seatkeeper.server.api.shows.OrganiserProfileStore;
import io.seatkeeper.server.api.wiring.ApiContext;
import io.seatkeeper.server.api.wiring.ApiFeature;
import io.seatkeeper.server.ticketing.page.PageTexts;
import java.util.List;

/** The routes for settlements. */
public final class SettlementsFeature extends ApiFeature {
  public SettlementsFeature(
      ApiContext context,
      OrganiserProfileStore profiles,
      PageTexts texts,
      ReceiptService receipts,
      PaidOrders paidOrders,
      TillStore tills) {
    addRoutes(new ReceiptLists(paidOrders, receipts, tills::paidBy).routes());
    addRoutes(new SettlementEndpoints(paidOrders, tills, profiles, texts).routes());
    addRoutes(List.of(new DailySalesEndpoint(context.events()).route()));
  }
}
