package io.seatkeeper.server.api.admin.seatsio;

import io.seatkeeper.server.api.admin.cells.GlobalDataReplicator;
import io.seatkeeper.server.api.admin.cells.HomeAssigner;
import io.seatkeeper.server.api.admin.events.DeletedEventDocuments;
import io.seatkeeper.server.api.admin.events.EventDeleter;
import io.seatkeeper.server.api.inventory.charts.ChartDetailsStore;
import io.seatkeeper.server.api.inventory.charts.ChartEndpoints;
import io.seatkeeper.server.api.inventory.charts.DraftDrawingStore;
import io.seatkeeper.server.api.inventory.charts.EventChartUpdater;
import io.seatkeeper.server.api.inventory.wiring.ApiContext;
import io.seatkeeper.server.api.inventory.wiring.ApiFeature;

/** The Seats.io-compatible API. */
public final class SeatsioFeature extends ApiFeature {
  public SeatsioFeature(
      ApiContext context,
      ChartEndpoints chartEndpoints,
      DraftDrawingStore drawings,
      ChartDetailsStore chartDetails,
      DeletedEventDocuments deletedDocuments,
      EventDeleter deleter,
      EventChartUpdater chartUpdater,
      HomeAssigner homeAssigner,
      GlobalDataReplicator replicator) {
    SeatsioConfigStore configs = new SeatsioConfigStore(context.dispatcher(), context.stores());
    SeatsioHomes homes =
        new SeatsioHomes(
            context.shards(), context.cells(), context.homes(), homeAssigner, context.stores());
    SeatsioEvents events =
        new SeatsioEvents(
            context.shards(), context.events(), context.stores(), configs, chartDetails, homes);
    SeatsioEventList eventList = new SeatsioEventList(context.shards(), context.cells(), events);
    SeatsioHoldTokens tokens =
        new SeatsioHoldTokens(
            context.shards(),
            context.dispatcher(),
            context.leases(),
            context.cells(),
            context.keyring());
    SeatsioCharts charts =
        new SeatsioCharts(
            context.shards(),
            chartUpdater,
            context.dispatcher(),
            events,
            configs,
            chartEndpoints,
            drawings,
            chartDetails,
            context.cells(),
            homes,
            eventList,
            replicator);
    addRoutes(
        new SeatsioEventEndpoints(
                context.shards(),
                context.setupListener(),
                context.events(),
                context.dispatcher(),
                events,
                configs,
                deletedDocuments,
                deleter,
                homes,
                eventList,
                context.time())
            .routes());
    addRoutes(charts.routes());
    addRoutes(new SeatsioChannels(events, configs, homes).routes());
    addRoutes(new SeatsioForSale(events, configs, context.time(), homes, context.cells()).routes());
    addRoutes(new SeatsioStatusLog(events, context.auditLog(), homes).routes());
    addRoutes(tokens.routes());
    addRoutes(
        new SeatsioStatusEndpoints(
                events, new SeatsioCommandMapper(context.dispatcher(), context.leases()), homes)
            .routes());
    addRoutes(new SeatsioReportEndpoints(events, charts, homes).routes());
  }
}
