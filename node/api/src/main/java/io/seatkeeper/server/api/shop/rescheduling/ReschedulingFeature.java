package io.seatkeeper.server.api.shop.rescheduling;

import io.seatkeeper.server.api.inventory.documents.DocumentStore;
import io.seatkeeper.server.api.inventory.shows.EventCancellationStore;
import io.seatkeeper.server.api.inventory.shows.EventDetailsStore;
import io.seatkeeper.server.api.inventory.shows.RunSchedule;
import io.seatkeeper.server.api.inventory.watch.EventWatcher;
import io.seatkeeper.server.api.inventory.watch.Triggers;
import io.seatkeeper.server.api.inventory.wiring.ApiContext;
import io.seatkeeper.server.api.inventory.wiring.ApiFeature;
import io.seatkeeper.server.api.shop.mails.NotificationService;
import io.seatkeeper.server.api.shop.orders.OrderOperations;
import io.seatkeeper.server.api.shop.orders.OrderService;
import io.seatkeeper.server.api.shop.payments.PaymentMethods;

/** The service that changes events' details, and the task that follows up on it. */
public final class ReschedulingFeature extends ApiFeature {
  private final EventRescheduler rescheduler;

  public ReschedulingFeature(
      ApiContext context,
      EventDetailsStore eventDetails,
      EventCancellationStore cancellations,
      RunSchedule runs,
      OrderService orders,
      OrderOperations operations,
      PaymentMethods paymentMethods,
      NotificationService notifications) {
    DocumentStore<PendingFollowUp> followUps = context.stores().of(PendingFollowUp.KIND);
    rescheduler =
        new EventRescheduler(
            eventDetails.documents(),
            followUps,
            runs,
            new TierMover(context.dispatcher(), context.time()),
            context.time());
    FollowUpTask task =
        new FollowUpTask(
            context.events(),
            eventDetails.documents(),
            followUps,
            cancellations,
            rescheduler,
            new DeadlineMover(
                orders,
                operations,
                paymentMethods,
                eventDetails,
                context.restores().laterSales(),
                context.time()),
            notifications,
            context.time());
    schedule(
        scheduler ->
            EventWatcher.onPersonalDataLeader(
                    "rescheduling",
                    context.shards(),
                    context.personalData(),
                    context.time(),
                    Triggers.of(PendingFollowUp.KIND, EventDetailsStore.KIND),
                    (visit, _) -> {
                      task.visit(visit);
                      return null;
                    })
                .start(scheduler));
  }

  public EventRescheduler rescheduler() {
    return rescheduler;
  }
}
