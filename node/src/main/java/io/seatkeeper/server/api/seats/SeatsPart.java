package io.seatkeeper.server.api.seats;

import io.seatkeeper.server.api.ask.ApiPart;
import io.seatkeeper.server.api.ask.Ground;
import io.seatkeeper.server.api.terms.Sale;
import io.seatkeeper.server.api.terms.TermsPart;

/** Places: held, booked, released and read. */
public final class SeatsPart extends ApiPart {
  public SeatsPart(Ground ground, TermsPart terms) {
    Sale sale = terms.sale;
    FreeEvents freeEvents = new FreeEvents(ground.shards());
    ends(freeEvents::close);
    answers(new HoldEndpoints(sale).routes());
    answers(new BookingEndpoints(sale, freeEvents).routes());
    answers(new ReleaseEndpoints(sale).routes());
    answers(new StatusEndpoints(sale).routes());
    answers(
        new HoldTokenEndpoints(
                ground.shards(), ground.sender(), ground.leases(), ground.signedBuyers())
            .routes());
    answers(new ExtensionEndpoint(ground.shards(), ground.sender(), ground.leases()).routes());
    answers(new ObjectEndpoints(ground.events()).routes());
    answers(new UpdateEndpoint(ground.events(), ground.sender()).route());
    answers(new PlanEndpoint(ground.events()).routes());
    answers(new KeptEndpoints(ground.events(), terms.codeDesk, ground.time()).routes());
    answers(new LabelEndpoint(ground.events()).route());
  }
}
