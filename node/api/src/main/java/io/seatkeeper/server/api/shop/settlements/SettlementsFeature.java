package io.seatkeeper.server.api.shop.settlements;

import io.seatkeeper.server.api.inventory.shows.OrganiserProfileStore;
import io.seatkeeper.server.api.inventory.wiring.ApiContext;
import io.seatkeeper.server.api.inventory.wiring.ApiFeature;
import io.seatkeeper.server.api.shop.payments.TillStore;
import io.seatkeeper.server.api.shop.receipts.PaidOrders;
import io.seatkeeper.server.api.shop.receipts.ReceiptLists;
import io.seatkeeper.server.api.shop.receipts.ReceiptService;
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
    addRoutes(
        new ReceiptLists(paidOrders, receipts, tills::paymentMethodOf, exportsOf(context))
            .routes());
    addRoutes(new SettlementEndpoints(paidOrders, tills, profiles, texts).routes());
    addRoutes(List.of(new DailySalesEndpoint(context.events(), paidOrders).route()));
  }
}
