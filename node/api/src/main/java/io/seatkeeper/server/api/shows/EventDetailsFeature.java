package io.seatkeeper.server.api.shows;

import io.seatkeeper.server.api.wiring.ApiContext;
import io.seatkeeper.server.api.wiring.ApiFeature;
import io.seatkeeper.server.api.salesrules.SalesRulesFeature;
import io.seatkeeper.server.lifecycle.DataKinds;

/** Events' public details: time, venue and cancellation. */
public final class EventDetailsFeature extends ApiFeature {
  public final EventDetailsStore book;
  public final EventSchedule schedule;
  public final EventCancellationStore calledOff;
  public final PictureStore pictures;
  public final OrganiserProfileStore profiles;
  public final EventListingCache board;

  public EventDetailsFeature(ApiContext context, SalesRulesFeature terms, DataKinds kinds) {
    book = new EventDetailsStore(context.stores().of(EventDetailsStore.KIND));
    schedule = new EventSchedule(context.catalogue(), book.papers());
    calledOff = new EventCancellationStore(context);
    pictures = new PictureStore(context);
    profiles = new OrganiserProfileStore(context.stores().of(OrganiserProfileStore.KIND), pictures);
    board = new EventListingCache(context, book, schedule, calledOff, terms, profiles);
    addRoutes(new PictureEndpoints(pictures).routes());
    addRoutes(profiles.routes());
    schedule(new UnusedPictureTask(context, kinds)::start);
    schedule(new SaleClosingTask(context.shards(), schedule, context.time())::start);
  }
}
