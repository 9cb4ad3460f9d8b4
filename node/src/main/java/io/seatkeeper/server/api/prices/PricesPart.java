package io.seatkeeper.server.api.prices;

import io.seatkeeper.server.api.ask.ApiPart;
import io.seatkeeper.server.api.ask.Ground;
import io.seatkeeper.server.api.terms.TermsPart;
import io.seatkeeper.server.payment.Providers;
import io.seatkeeper.server.people.CodeHolders;

/** What organisers say of prices and codes. */
public final class PricesPart extends ApiPart {
  public PricesPart(Ground ground, TermsPart terms) {
    Providers providers = ground.money().providers();
    answers(
        new PriceEndpoints(
                ground.events(),
                ground.sender(),
                providers,
                terms.codes,
                terms.codeDesk,
                ground.time())
            .routes());
    answers(
        new CodeEndpoints(ground.events(), terms.codes, providers, new CodeHolders(ground.people()))
            .routes());
  }
}
