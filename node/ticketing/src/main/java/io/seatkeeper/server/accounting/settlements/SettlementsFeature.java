package io.seatkeeper.server.accounting.settlements;

import io.seatkeeper.server.accounting.ledger.MovementEndpoint;
import io.seatkeeper.server.accounting.receipts.ReceiptLists;
import io.seatkeeper.server.accounting.receipts.ReceiptsFeature;
import io.seatkeeper.server.api.feature.ApiContext;
import io.seatkeeper.server.api.feature.ApiFeature;
import io.seatkeeper.server.appearance.AppearanceFeature;
import io.seatkeeper.server.orders.routes.OrdersFeature;
import io.seatkeeper.server.payment.routes.PaymentsFeature;
import io.seatkeeper.server.translations.custom.CustomTextsFeature;
import java.util.List;

/** The routes for settlements and ledgers. */
public final class SettlementsFeature extends ApiFeature {
  public SettlementsFeature(
      ApiContext context,
      CustomTextsFeature texts,
      AppearanceFeature appearance,
      OrdersFeature orders,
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
                context.events(),
                receipts.paidOrders(),
                payments.tills(),
                appearance.profiles(),
                texts.pageTexts())
            .routes());
    addRoutes(
        List.of(
            new MovementEndpoint(orders.service(), receipts.paidOrders(), payments.tills())
                .route()));
    addRoutes(List.of(new DailySalesEndpoint(context.events(), receipts.paidOrders()).route()));
  }
}
