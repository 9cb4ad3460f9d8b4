package io.seatkeeper.server.api.salesrules;

import io.seatkeeper.server.api.context.ApiContext;
import io.seatkeeper.server.api.context.ApiFeature;

/** Sales, prices and codes, for the features that sell. */
public final class SalesRulesFeature extends ApiFeature {
  public final SaleBodies sales;
  public final PromoCodeStore codes;
  public final PromoCodeValidator codeDesk;
  public final SaleRequestSupport sale;

  public SalesRulesFeature(ApiContext context) {
    sales = new SaleBodies(context.time()::millis);
    codes = new PromoCodeStore(context.catalogue(), context.dispatcher());
    codeDesk =
        new PromoCodeValidator(
            codes, new CodeGuessLimiter(context.proxies(), context.time()), context.time());
    sale =
        new SaleRequestSupport(context.events(), context.dispatcher(), context.leases(), codeDesk);
    attach(codes);
    announce(sales.announcement());
    announce(PriceBodies.announcement(codes));
  }
}
