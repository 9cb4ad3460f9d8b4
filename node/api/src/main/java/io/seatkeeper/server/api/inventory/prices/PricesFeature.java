package io.seatkeeper.server.api.inventory.prices;

import io.seatkeeper.server.api.inventory.salesrules.CodeGuessLimiter;
import io.seatkeeper.server.api.inventory.salesrules.PriceBodies;
import io.seatkeeper.server.api.inventory.salesrules.PromoCodeStore;
import io.seatkeeper.server.api.inventory.salesrules.PromoCodeValidator;
import io.seatkeeper.server.api.inventory.wiring.ApiContext;
import io.seatkeeper.server.api.inventory.wiring.ApiFeature;
import io.seatkeeper.server.payment.Providers;
import io.seatkeeper.server.ticketing.personaldata.PromoCodeHolderStore;

/** The routes for prices and promo codes. */
public final class PricesFeature extends ApiFeature {
  private final PromoCodeStore promoCodes;
  private final PromoCodeValidator codeValidator;
  private final PriceEndpoints endpoints;

  public PricesFeature(ApiContext context) {
    promoCodes = new PromoCodeStore(context.stores());
    codeValidator =
        new PromoCodeValidator(
            promoCodes, new CodeGuessLimiter(context.proxies(), context.time()), context.time());
    addAnnouncement(PriceBodies.announcement(promoCodes, context.time()));
    Providers providers = context.payments().providers();
    endpoints =
        new PriceEndpoints(
            context.events(),
            context.dispatcher(),
            providers,
            promoCodes,
            codeValidator,
            context.time());
    addRoutes(endpoints.routes());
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

  public PriceEndpoints endpoints() {
    return endpoints;
  }

  public PromoCodeStore promoCodes() {
    return promoCodes;
  }

  public PromoCodeValidator codeValidator() {
    return codeValidator;
  }
}
