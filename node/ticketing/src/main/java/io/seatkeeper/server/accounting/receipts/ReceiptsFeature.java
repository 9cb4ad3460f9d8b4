package io.seatkeeper.server.accounting.receipts;

import io.seatkeeper.server.accounting.seller.SellerEndpoints;
import io.seatkeeper.server.accounting.seller.SellerRequests;
import io.seatkeeper.server.accounting.taxes.TaxEndpoints;
import io.seatkeeper.server.accounting.taxes.TaxStore;
import io.seatkeeper.server.api.feature.ApiContext;
import io.seatkeeper.server.api.feature.ApiFeature;
import io.seatkeeper.server.events.details.EventDetailsFeature;
import io.seatkeeper.server.orders.routes.OrdersFeature;
import io.seatkeeper.server.translations.custom.CustomTextsFeature;

/** Receipts, taxes and the seller's details. */
public final class ReceiptsFeature extends ApiFeature {
  private final TaxStore taxes;
  private final SellerEndpoints sellers;
  private final ReceiptService receipts;
  private final PaidOrders paidOrders;
  private final ReceiptWordingArchive wordingArchive;

  public ReceiptsFeature(
      ApiContext context,
      EventDetailsFeature details,
      CustomTextsFeature texts,
      OrdersFeature orders) {
    taxes = new TaxStore(context.stores().of(TaxStore.KIND), context.time());
    sellers = new SellerEndpoints(context.stores().of(SellerRequests.SELLER));
    wordingArchive =
        new ReceiptWordingArchive(
            context.shards(), context.archive(), context.stores(), details.store(), sellers);
    context.dispatcher().addListener(wordingArchive);
    orders.service().hooks().onPayment((event, _) -> wordingArchive.beforePayment(event));
    receipts =
        new ReceiptService(
            context.orderIndex(),
            context.personalData(),
            context.archive(),
            orders.issued(),
            context.stores(),
            wordingArchive,
            taxes,
            context.cellNumber());
    context.dispatcher().addListener(receipts.numbers());
    addRoutes(new TaxEndpoints(context.events(), taxes).routes());
    addRoutes(sellers.routes());
    addRoutes(
        new ReceiptEndpoints(
                orders.service(),
                receipts,
                context.personalData(),
                orders.retention(),
                texts.pageTexts())
            .routes());
    paidOrders =
        new PaidOrders(
            context.shards(), context.orderIndex(), context.events(), context.archive(), receipts);
    addMoveParticipant(receipts.moveParticipant());
  }

  public TaxStore taxes() {
    return taxes;
  }

  public SellerEndpoints sellers() {
    return sellers;
  }

  public ReceiptService service() {
    return receipts;
  }

  public PaidOrders paidOrders() {
    return paidOrders;
  }

  public ReceiptWordingArchive wordingArchive() {
    return wordingArchive;
  }
}
