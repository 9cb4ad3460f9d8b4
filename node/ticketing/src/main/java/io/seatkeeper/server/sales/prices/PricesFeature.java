package io.seatkeeper.server.sales.prices;

import io.seatkeeper.server.api.feature.ApiContext;
import io.seatkeeper.server.api.feature.ApiFeature;
import io.seatkeeper.server.payment.Providers;
import io.seatkeeper.server.sales.codes.CodeGuessLimiter;
import io.seatkeeper.server.sales.codes.LegacyCodeHolderBackfill;
import io.seatkeeper.server.sales.codes.PromoCodeEndpoints;
import io.seatkeeper.server.sales.codes.PromoCodeHolderStore;
import io.seatkeeper.server.sales.codes.PromoCodeStore;
import io.seatkeeper.server.sales.codes.PromoCodeValidator;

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
