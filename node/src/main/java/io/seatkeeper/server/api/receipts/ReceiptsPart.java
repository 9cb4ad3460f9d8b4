package io.seatkeeper.server.api.receipts;

import io.seatkeeper.server.api.ask.ApiPart;
import io.seatkeeper.server.api.ask.Ground;
import io.seatkeeper.server.api.orders.OrdersPart;
import io.seatkeeper.server.api.receipts.SellerRequests.Seller;
import io.seatkeeper.server.api.shows.ShowsPart;
import io.seatkeeper.server.api.texts.TextsPart;
import io.seatkeeper.server.receipt.TaxHistory;

/** Receipts, taxes, and who sells. */
public final class ReceiptsPart extends ApiPart {
  public final TaxBook taxes;
  public final SellerEndpoints sellers;
  public final ReceiptBook receipts;
  public final PaidOrders paid;

  public ReceiptsPart(Ground ground, ShowsPart shows, TextsPart texts, OrdersPart orders) {
    taxes = new TaxBook(ground.papers("taxes/", TaxHistory.class, TaxHistory.NONE), ground.time());
    sellers = new SellerEndpoints(ground.papers(SellerEndpoints.FOLDER, Seller.class, Seller.NONE));
    ReceiptWordings wordings = new ReceiptWordings(ground, shows.book, sellers);
    ground.sender().listen(wordings);
    receipts = new ReceiptBook(ground, wordings, taxes);
    keeps(taxes);
    answers(new TaxEndpoints(ground.events(), taxes).routes());
    answers(sellers.routes());
    answers(
        new ReceiptEndpoints(
                orders.orders, receipts, ground.people(), orders.times, texts.texts.pages())
            .routes());
    paid = new PaidOrders(ground, receipts);
    answers(new ReceiptLists(paid, receipts).routes());
  }
}
