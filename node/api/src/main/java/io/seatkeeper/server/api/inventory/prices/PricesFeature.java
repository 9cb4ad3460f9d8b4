package io.seatkeeper.server.api.inventory.prices;

import io.seatkeeper.server.api.inventory.salesrules.PromoCodeStore;
import io.seatkeeper.server.api.inventory.salesrules.PromoCodeValidator;
import io.seatkeeper.server.api.inventory.wiring.ApiContext;
import io.seatkeeper.server.api.inventory.wiring.ApiFeature;
import io.seatkeeper.server.payment.Providers;
import io.seatkeeper.server.ticketing.personaldata.PromoCodeHolderStore;

/** The routes for prices and promo codes. */
public final class PricesFeature extends ApiFeature {
  private final PriceEndpoints prices;

  public PricesFeature(
      ApiContext context, PromoCodeStore promoCodes, PromoCodeValidator codeValidator) {
    Providers providers = context.payments().providers();
    prices =
        new PriceEndpoints(
            context.events(),
            context.dispatcher(),
            providers,
            promoCodes,
            codeValidator,
            context.time());
    addRoutes(prices.routes());
    addRoutes(
        new PromoCodeEndpoints(
                context.events(),
                promoCodes,
                providers,
                new PromoCodeHolderStore(context.personalData()))
            .routes());
    addMoveParticipant(
        new LegacyCodeHolderBackfill(
            context.stores().of(PromoCodeStore.KIND), context.personalData()));
  }

  public PriceEndpoints prices() {
    return prices;
  }
}
