package io.seatkeeper.server.api.seatsio;

import io.seatkeeper.server.api.charts.ChartsFeature;
import io.seatkeeper.server.api.wiring.ApiContext;
import io.seatkeeper.server.api.wiring.ApiFeature;
import io.seatkeeper.server.api.events.EventsFeature;

/** The Seats.io-compatible API. */
public final class SeatsioFeature extends ApiFeature {
  public SeatsioFeature(
      ApiContext context, ChartsFeature houses, SeatsioConfigFeature configs, EventsFeature whole) {
    SeatsioEvents events = new SeatsioEvents(context, configs, houses.details);
    SeatsioHoldTokens tokens = new SeatsioHoldTokens(context);
    SeatsioCharts charts = new SeatsioCharts(context, events, configs, houses);
    addRoutes(new SeatsioEventEndpoints(context, events, configs, whole.deleted).routes());
    addRoutes(charts.routes());
    addRoutes(new SeatsioChannels(events, configs).routes());
    addRoutes(new SeatsioForSale(events, configs, context.time()).routes());
    addRoutes(new SeatsioStatusLog(events, context.auditLog()).routes());
    addRoutes(tokens.routes());
    addRoutes(new SeatsioStatusEndpoints(events, new SeatsioCommandMapper(context)).routes());
    addRoutes(new SeatsioReportEndpoints(events, charts).routes());
  }
}
