package io.seatkeeper.server.sales.seatsio;

import io.seatkeeper.server.api.feature.ApiContext;
import io.seatkeeper.server.api.feature.ApiFeature;
import io.seatkeeper.server.events.seatingcharts.ChartsFeature;
import io.seatkeeper.server.events.wiring.EventsFeature;
import io.seatkeeper.server.state.placement.HomeAssignment;
import io.seatkeeper.server.state.placement.WorkspacePropagation;

/** The Seats.io-compatible API. */
public final class SeatsioFeature extends ApiFeature {
  public SeatsioFeature(
      ApiContext context,
      ChartsFeature charts,
      EventsFeature events,
      HomeAssignment homeAssigner,
      WorkspacePropagation propagation) {
    SeatsioConfigStore configs = new SeatsioConfigStore(context.dispatcher(), context.stores());
    SeatsioHomes homes =
        new SeatsioHomes(
            context.shards(), context.cells(), context.homes(), homeAssigner, context.stores());
    SeatsioEvents seatsioEvents =
        new SeatsioEvents(
            context.shards(),
            context.events(),
            context.stores(),
            configs,
            charts.chartDetails(),
            homes);
    SeatsioEventList eventList =
        new SeatsioEventList(context.shards(), context.cells(), seatsioEvents);
    SeatsioHoldTokens tokens =
        new SeatsioHoldTokens(
            context.shards(),
            context.dispatcher(),
            context.leases(),
            context.cells(),
            context.keyring());
    SeatsioCharts seatsioCharts =
        new SeatsioCharts(
            context.shards(),
            charts.chartUpdater(),
            context.dispatcher(),
            seatsioEvents,
            configs,
            charts.endpoints(),
            charts.drawings(),
            charts.chartDetails(),
            context.cells(),
            homes,
            eventList,
            propagation);
    addRoutes(
        new SeatsioEventEndpoints(
                context.shards(),
                context.setupListener(),
                context.events(),
                context.dispatcher(),
                seatsioEvents,
                configs,
                events.deletedDocuments(),
                events.deleter(),
                homes,
                eventList,
                context.time())
            .routes());
    addRoutes(seatsioCharts.routes());
    addRoutes(new SeatsioChannels(seatsioEvents, configs, homes).routes());
    addRoutes(
        new SeatsioForSale(seatsioEvents, configs, context.time(), homes, context.cells())
            .routes());
    addRoutes(new SeatsioStatusLog(seatsioEvents, context.auditLog(), homes).routes());
    addRoutes(tokens.routes());
    addRoutes(
        new SeatsioStatusEndpoints(
                seatsioEvents,
                new SeatsioCommandMapper(context.dispatcher(), context.leases()),
                homes)
            .routes());
    addRoutes(new SeatsioReportEndpoints(seatsioEvents, seatsioCharts, homes).routes());
  }
}
