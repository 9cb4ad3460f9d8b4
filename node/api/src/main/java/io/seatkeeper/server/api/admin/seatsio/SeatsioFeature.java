package io.seatkeeper.server.api.admin.seatsio;

import io.seatkeeper.server.api.admin.events.DeletedEventDocuments;
import io.seatkeeper.server.api.inventory.charts.ChartDetailsStore;
import io.seatkeeper.server.api.inventory.charts.ChartEndpoints;
import io.seatkeeper.server.api.inventory.charts.DraftDrawingStore;
import io.seatkeeper.server.api.inventory.wiring.ApiContext;
import io.seatkeeper.server.api.inventory.wiring.ApiFeature;

/** The Seats.io-compatible API. */
public final class SeatsioFeature extends ApiFeature {
  public SeatsioFeature(
      ApiContext context,
      ChartEndpoints chartEndpoints,
      DraftDrawingStore drawings,
      ChartDetailsStore chartDetails,
      DeletedEventDocuments deletedDocuments) {
    SeatsioConfigStore configs = new SeatsioConfigStore(context.dispatcher(), context.stores());
    SeatsioEvents events =
        new SeatsioEvents(
            context.shards(), context.events(), context.stores(), configs, chartDetails);
    SeatsioHoldTokens tokens =
        new SeatsioHoldTokens(context.shards(), context.dispatcher(), context.leases());
    SeatsioCharts charts =
        new SeatsioCharts(
            context.shards(),
            context.setupListener(),
            context.dispatcher(),
            events,
            configs,
            chartEndpoints,
            drawings,
            chartDetails,
            context.cells());
    addRoutes(
        new SeatsioEventEndpoints(
                context.shards(),
                context.setupListener(),
                context.events(),
                context.dispatcher(),
                events,
                configs,
                deletedDocuments)
            .routes());
    addRoutes(charts.routes());
    addRoutes(new SeatsioChannels(events, configs).routes());
    addRoutes(new SeatsioForSale(events, configs, context.time()).routes());
    addRoutes(new SeatsioStatusLog(events, context.auditLog()).routes());
    addRoutes(tokens.routes());
    addRoutes(
        new SeatsioStatusEndpoints(
                events, new SeatsioCommandMapper(context.dispatcher(), context.leases()))
            .routes());
    addRoutes(new SeatsioReportEndpoints(events, charts).routes());
  }
}
