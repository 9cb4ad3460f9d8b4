package io.seatkeeper.server.api.books;

import io.seatkeeper.server.api.ask.ApiPart;
import io.seatkeeper.server.api.money.MoneyPart;
import io.seatkeeper.server.api.receipts.ReceiptsPart;
import io.seatkeeper.server.api.shows.ShowsPart;
import io.seatkeeper.server.api.texts.TextsPart;

/** Settlements. */
public final class BooksPart extends ApiPart {
  public BooksPart(ShowsPart shows, TextsPart texts, ReceiptsPart receipts, MoneyPart money) {
    answers(
        new SettlementEndpoints(receipts.paid, money.tills, shows.profiles, texts.texts.pages())
            .routes());
  }
}
