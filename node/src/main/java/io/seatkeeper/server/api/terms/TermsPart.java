package io.seatkeeper.server.api.terms;

import io.seatkeeper.server.api.ask.ApiPart;
import io.seatkeeper.server.api.ask.Ground;

/** Sales, prices and codes, for the parts that sell. */
public final class TermsPart extends ApiPart {
  public final SaleDocuments sales;
  public final CodeBook codes;
  public final CodeDesk codeDesk;
  public final Sale sale;

  public TermsPart(Ground ground) {
    sales = new SaleDocuments(ground.time()::millis);
    codes = new CodeBook(ground.catalogue(), ground.sender());
    codeDesk = new CodeDesk(codes, new CodeTries(ground.proxies(), ground.time()), ground.time());
    sale = new Sale(ground.events(), ground.sender(), ground.leases(), codeDesk);
    keeps(codes);
    tells(sales.announcement());
    tells(PriceDocuments.announcement(codes));
  }
}
