package io.seatkeeper.server.api.salesrules;

import io.seatkeeper.server.api.documents.DocumentStore;
import io.seatkeeper.server.api.salesrules.CheckoutBodies.CheckoutSettings;
import io.seatkeeper.server.api.wiring.ApiContext;
import io.seatkeeper.server.api.wiring.ApiFeature;

/** Sales, prices and codes, for the features that sell. */
public final class SalesRulesFeature extends ApiFeature {
  public final SaleBodies sales;
  public final PromoCodeStore codes;
  public final PromoCodeValidator codeDesk;
  public final SaleRequestSupport sale;
  public final DocumentStore<CheckoutSettings> checkout;
  public final OnlineSaleGate onlineSale;

  public SalesRulesFeature(ApiContext context) {
    sales = new SaleBodies(context.time()::millis);
    codes = new PromoCodeStore(context.stores());
    codeDesk =
        new PromoCodeValidator(
            codes, new CodeGuessLimiter(context.proxies(), context.time()), context.time());
    sale = new SaleRequestSupport(context.events(), context.dispatcher(), codeDesk);
    checkout = context.stores().of(CheckoutBodies.SETTINGS);
    onlineSale = new OnlineSaleGate(context.time());
    announce(sales.announcement());
    announce(PriceBodies.announcement(codes, context.time()));
  }
}
