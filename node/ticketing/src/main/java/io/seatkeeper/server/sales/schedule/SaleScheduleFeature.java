package io.seatkeeper.server.sales.schedule;

import io.seatkeeper.server.api.feature.ApiContext;
import io.seatkeeper.server.api.feature.ApiFeature;
import io.seatkeeper.server.events.details.EventDetailsFeature;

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
