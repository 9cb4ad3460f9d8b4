package io.seatkeeper.server.api.admin.events;

import io.seatkeeper.server.api.inventory.salesrules.SaleBodies;
import io.seatkeeper.server.api.inventory.shows.EventDetailsFeature;
import io.seatkeeper.server.api.inventory.shows.SaleClosingTask;
import io.seatkeeper.server.api.inventory.wiring.ApiContext;
import io.seatkeeper.server.api.inventory.wiring.ApiFeature;

/** The routes and the task that open and close sales. */
public final class SaleScheduleFeature extends ApiFeature {
  public SaleScheduleFeature(ApiContext context, EventDetailsFeature details) {
    SaleBodies bodies = new SaleBodies(context.time()::millis);
    addAnnouncement(bodies.announcement());
    addRoutes(
        new SaleEndpoints(context.events(), context.dispatcher(), bodies, details.store())
            .routes());
    schedule(
        new SaleClosingTask(context.shards(), details.store().documents(), context.time())::start);
  }
}
