package io.seatkeeper.server.api.inventory.shows;

import io.seatkeeper.server.api.inventory.salesrules.OnlineSaleGate;
import io.seatkeeper.server.api.inventory.salesrules.PromoCodeStore;
import io.seatkeeper.server.api.inventory.wiring.ApiContext;
import io.seatkeeper.server.api.inventory.wiring.ApiFeature;
import io.seatkeeper.server.lifecycle.DataKinds;

/** Events' public details: time, venue and cancellation. */
public final class EventDetailsFeature extends ApiFeature {
  private final EventDetailsStore eventDetails;
  private final EventCancellationStore cancellations;
  private final RunSchedule runs;
  private final PictureStore pictures;
  private final OrganiserProfileStore profiles;
  private final EventListingCache listings;
  private final DraftPosters draftPosters;

  public EventDetailsFeature(
      ApiContext context, PromoCodeStore promoCodes, OnlineSaleGate onlineSale, DataKinds kinds) {
    eventDetails = new EventDetailsStore(context.stores().of(EventDetailsStore.KIND));
    EventSchedule eventSchedule = new EventSchedule(eventDetails.documents());
    cancellations = new EventCancellationStore(context.stores());
    runs = new RunSchedule(context.shards(), eventDetails, cancellations);
    pictures = new PictureStore(context.catalogue(), context.dispatcher(), context.time());
    profiles = new OrganiserProfileStore(context.stores(), pictures);
    listings =
        new EventListingCache(
            context.catalogue(),
            context.events(),
            context.stores(),
            context.time(),
            eventDetails,
            eventSchedule,
            cancellations,
            promoCodes,
            onlineSale,
            profiles,
            context.cells());
    draftPosters =
        new DraftPosters(
            context.catalogue(),
            context.events(),
            context.orderIndex(),
            listings,
            profiles,
            context.cells());
    addRoutes(new PictureEndpoints(pictures).routes());
    addRoutes(profiles.routes());
    schedule(
        new UnusedPictureTask(
                context.catalogue(),
                context.orderIndex(),
                context.dispatcher(),
                context.time(),
                kinds,
                context.cells())
            ::start);
    schedule(
        new SaleClosingTask(context.shards(), eventDetails.documents(), context.time())::start);
  }

  public EventDetailsStore eventDetails() {
    return eventDetails;
  }

  public EventCancellationStore cancellations() {
    return cancellations;
  }

  public RunSchedule runs() {
    return runs;
  }

  public PictureStore pictures() {
    return pictures;
  }

  public OrganiserProfileStore profiles() {
    return profiles;
  }

  public DraftPosters draftPosters() {
    return draftPosters;
  }

  public EventListingCache listings() {
    return listings;
  }
}
