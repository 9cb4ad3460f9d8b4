package io.seatkeeper.server.events.details;

import io.seatkeeper.server.api.feature.ApiContext;
import io.seatkeeper.server.api.feature.ApiFeature;
import io.seatkeeper.server.events.cancellation.store.EventCancellationStore;

/** Events' public details: time, venue and cancellation. */
public final class EventDetailsFeature extends ApiFeature {
  private final EventDetailsStore store;
  private final EventCancellationStore cancellations;
  private final RunSchedule runs;
  private final UndecidedEvents undecided;

  public EventDetailsFeature(ApiContext context, UndecidedEvents undecided) {
    this.undecided = undecided;
    store = new EventDetailsStore(context.stores().of(EventDetailsStore.KIND));
    cancellations = new EventCancellationStore(context.stores());
    runs = new RunSchedule(context.shards(), store, cancellations);
  }

  public EventDetailsStore store() {
    return store;
  }

  public EventCancellationStore cancellations() {
    return cancellations;
  }

  public RunSchedule runs() {
    return runs;
  }

  public UndecidedEvents undecided() {
    return undecided;
  }
}
