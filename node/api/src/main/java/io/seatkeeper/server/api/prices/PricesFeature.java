package io.seatkeeper.server.api.prices;

import io.seatkeeper.server.api.wiring.ApiContext;
import io.seatkeeper.server.api.wiring.ApiFeature;
import io.seatkeeper.server.api.salesrules.SalesRulesFeature;
import io.seatkeeper.server.payment.Providers;
import io.seatkeeper.server.ticketing.personaldata.PromoCodeHolderStore;

/** The routes for prices and promo codes. */
public final class PricesFeature extends ApiFeature {
  public PricesFeature(ApiContext context, SalesRulesFeature terms) {
    Providers providers = context.payments().providers();
    addRoutes(
        new PriceEndpoints(
                context.events(),
                context.dispatcher(),
                providers,
                terms.codes,
                terms.codeDesk,
                context.time())
            .routes());
    addRoutes(
        new PromoCodeEndpoints(
                context.events(),
                terms.codes,
                providers,
                new PromoCodeHolderStore(context.personalData()))
            .routes());
  }
}
