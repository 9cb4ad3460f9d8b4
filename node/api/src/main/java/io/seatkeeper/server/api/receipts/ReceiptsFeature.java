package io.seatkeeper.server.api.receipts;

import io.seatkeeper.server.api.wiring.ApiContext;
import io.seatkeeper.server.api.wiring.ApiFeature;
import io.seatkeeper.server.api.orders.OrdersFeature;
import io.seatkeeper.server.api.shows.EventDetailsFeature;
import io.seatkeeper.server.api.shows.SellerRequests;
import io.seatkeeper.server.api.texts.CustomTextsFeature;
import java.util.Set;

/** Receipts, taxes and the seller's details. */
public final class ReceiptsFeature extends ApiFeature {
  public final TaxStore taxes;
  public final SellerEndpoints sellers;
  public final ReceiptService receipts;
  public final PaidOrders paid;
  private final ReceiptWordingArchive archive;

  public ReceiptsFeature(
      ApiContext context,
      EventDetailsFeature shows,
      CustomTextsFeature texts,
      OrdersFeature orders) {
    taxes = new TaxStore(context.stores().of(TaxStore.KIND), context.time());
    sellers = new SellerEndpoints(context.stores().of(SellerRequests.SELLER));
    archive = new ReceiptWordingArchive(context, shows.book, sellers);
    context.dispatcher().listen(archive);
    receipts = new ReceiptService(context, archive, taxes);
    addRoutes(new TaxEndpoints(context.events(), taxes).routes());
    addRoutes(sellers.routes());
    addRoutes(
        new ReceiptEndpoints(
                orders.orders, receipts, context.personalData(), orders.times, texts.texts.pages())
            .routes());
    paid = new PaidOrders(context, receipts);
  }

  /** The earlier versions of a chart by which issued receipts name their places. Reads archives. */
  public Set<Integer> chartVersions(String workspace, String chart) {
    return archive.chartVersions(workspace, chart);
  }
}
