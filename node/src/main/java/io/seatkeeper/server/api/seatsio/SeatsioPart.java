package io.seatkeeper.server.api.seatsio;

import io.seatkeeper.server.api.ask.ApiPart;
import io.seatkeeper.server.api.ask.Ground;
import io.seatkeeper.server.api.events.EventsPart;
import io.seatkeeper.server.api.houses.HousesPart;

/** What shops that come from Seats.io call. */
public final class SeatsioPart extends ApiPart {
  public SeatsioPart(Ground ground, HousesPart houses, EventsPart whole) {
    OuterEvents events = new OuterEvents(ground);
    OuterTokens tokens = new OuterTokens(ground);
    answers(new OuterEventEndpoints(ground, events, whole.deleted).routes());
    answers(new OuterCharts(ground, events, houses).routes());
    answers(tokens.routes());
    answers(new OuterStatusEndpoints(events, new OuterSale(ground)).routes());
    answers(new OuterReports(events).routes());
  }
}
