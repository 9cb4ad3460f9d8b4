package io.seatkeeper.server.api.shop.settlements;

import io.seatkeeper.server.api.inventory.appearance.AppearanceFeature;
import io.seatkeeper.server.api.inventory.texts.CustomTextsFeature;
import io.seatkeeper.server.api.inventory.wiring.ApiContext;
import io.seatkeeper.server.api.inventory.wiring.ApiFeature;
import io.seatkeeper.server.api.shop.payments.PaymentsFeature;
import io.seatkeeper.server.api.shop.receipts.ReceiptLists;
import io.seatkeeper.server.api.shop.receipts.ReceiptsFeature;
import java.util.List;

/** The routes for settlements. */
public final class SettlementsFeature extends ApiFeature {
  public SettlementsFeature(
      ApiContext context,
      CustomTextsFeature texts,
      AppearanceFeature appearance,
      ReceiptsFeature receipts,
      PaymentsFeature payments) {
    addRoutes(
        new ReceiptLists(
                receipts.paidOrders(),
                receipts.service(),
                payments.tills()::paymentMethodOf,
                exportsOf(context))
            .routes());
    addRoutes(
        new SettlementEndpoints(
                receipts.paidOrders(), payments.tills(), appearance.profiles(), texts.pageTexts())
            .routes());
    addRoutes(List.of(new DailySalesEndpoint(context.events(), receipts.paidOrders()).route()));
  }
}
