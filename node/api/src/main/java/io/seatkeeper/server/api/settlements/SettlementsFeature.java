package io.seatkeeper.server.api.settlements;

import io.seatkeeper.server.api.wiring.ApiContext;
import io.seatkeeper.server.api.wiring.ApiFeature;
import io.seatkeeper.server.api.payments.PaymentsFeature;
import io.seatkeeper.server.api.receipts.ReceiptLists;
import io.seatkeeper.server.api.receipts.ReceiptsFeature;
import io.seatkeeper.server.api.shows.EventDetailsFeature;
import io.seatkeeper.server.api.texts.CustomTextsFeature;
import java.util.List;

/** The routes for settlements. */
public final class SettlementsFeature extends ApiFeature {
  public SettlementsFeature(
      ApiContext context,
      EventDetailsFeature shows,
      CustomTextsFeature texts,
      ReceiptsFeature receipts,
      PaymentsFeature money) {
    addRoutes(new ReceiptLists(receipts.paid, receipts.receipts, money.tills::paidBy).routes());
    addRoutes(
        new SettlementEndpoints(receipts.paid, money.tills, shows.profiles, texts.texts.pages())
            .routes());
    addRoutes(List.of(new DailySalesEndpoint(context.events()).route()));
  }
}
