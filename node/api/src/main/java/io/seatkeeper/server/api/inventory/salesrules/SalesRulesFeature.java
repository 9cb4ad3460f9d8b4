package io.seatkeeper.server.api.inventory.salesrules;

import io.seatkeeper.server.api.inventory.documents.DocumentStore;
import io.seatkeeper.server.api.inventory.salesrules.CheckoutBodies.CheckoutSettings;
import io.seatkeeper.server.api.inventory.wiring.ApiContext;
import io.seatkeeper.server.api.inventory.wiring.ApiFeature;

/** Sales, prices and codes, for the features that sell. */
public final class SalesRulesFeature extends ApiFeature {
  private final SaleBodies saleBodies;
  private final PromoCodeStore promoCodes;
  private final PromoCodeValidator codeValidator;
  private final SaleRequestSupport saleRequests;
  private final DocumentStore<CheckoutSettings> checkoutSettings;
  private final OnlineSaleGate onlineSale;

  public SalesRulesFeature(ApiContext context) {
    saleBodies = new SaleBodies(context.time()::millis);
    promoCodes = new PromoCodeStore(context.stores());
    codeValidator =
        new PromoCodeValidator(
            promoCodes, new CodeGuessLimiter(context.proxies(), context.time()), context.time());
    saleRequests = new SaleRequestSupport(context.events(), context.dispatcher(), codeValidator);
    checkoutSettings = context.stores().of(CheckoutBodies.SETTINGS);
    onlineSale = new OnlineSaleGate(context.time());
    addAnnouncement(saleBodies.announcement());
    addAnnouncement(PriceBodies.announcement(promoCodes, context.time()));
  }

  public SaleBodies saleBodies() {
    return saleBodies;
  }

  public PromoCodeStore promoCodes() {
    return promoCodes;
  }

  public PromoCodeValidator codeValidator() {
    return codeValidator;
  }

  public SaleRequestSupport saleRequests() {
    return saleRequests;
  }

  public DocumentStore<CheckoutSettings> checkoutSettings() {
    return checkoutSettings;
  }

  public OnlineSaleGate onlineSale() {
    return onlineSale;
  }
}
