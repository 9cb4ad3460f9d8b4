package io.seatkeeper.server.api.seatsio;

import io.seatkeeper.server.api.charts.ChartsFeature;
import io.seatkeeper.server.api.context.ApiContext;
import io.seatkeeper.server.api.context.ApiFeature;
import io.seatkeeper.server.api.events.EventsFeature;

/** The Seats.io-compatible API. */
public final class SeatsioFeature extends ApiFeature {
  public SeatsioFeature(ApiContext context, ChartsFeature houses, EventsFeature whole) {
    SeatsioEvents events = new SeatsioEvents(context);
    SeatsioHoldTokens tokens = new SeatsioHoldTokens(context);
    addRoutes(new SeatsioEventEndpoints(context, events, whole.deleted).routes());
    addRoutes(new SeatsioCharts(context, events, houses).routes());
    addRoutes(tokens.routes());
    addRoutes(new SeatsioStatusEndpoints(events, new SeatsioCommandMapper(context)).routes());
    addRoutes(new SeatsioReports(events).routes());
  }
}
